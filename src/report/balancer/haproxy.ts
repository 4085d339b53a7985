import type { Balancer } from "./balancer.ts";

/** `haproxy.cfg` for HAProxy 2.4 or newer. */
export function haproxy({ cluster, port, listen = "", servers }: Balancer): string {
  return `# The API of cluster ${cluster}. TLS is passed through.
defaults
    mode tcp
    timeout connect 2s
    # Long enough for an idle \`kubectl exec\`. TCP keepalive closes connections to dead peers.
    timeout client 4h
    timeout server 4h
    option clitcpka
    option srvtcpka
    # A draining replica refuses connections: retry on another one.
    retries 3
    option redispatch 1

resolvers instances
    parse-resolv-conf
    hold valid 10s

frontend api
    bind ${listen}:${port}
    default_backend replicas

backend replicas
    balance leastconn
    option httpchk GET /readyz
    http-check expect status 200
    default-server check check-ssl verify none inter 2s fastinter 1s fall 2 rise 2 tcp-ut 10s resolvers instances init-addr last,libc,none
${servers.map(({ name, host }) => `    server ${name} ${host}:${port}\n`).join("")}`;
}
