import type { Balancer } from "./balancer.ts";

/** `nginx.conf` for nginx with its stream module. */
export function nginx({ cluster, port, listen, servers }: Balancer): string {
  return `# The API of cluster ${cluster}. TLS is passed through.
# nginx has only passive health checks. It resolves DNS names only when it starts or reloads.
include /etc/nginx/modules-enabled/*.conf;

events {
    worker_connections 8192;
}

stream {
    upstream replicas {
        least_conn;
${servers.map(({ host }) => `        server ${host}:${port} max_fails=1 fail_timeout=10s;\n`).join("")}    }

    server {
        listen ${listen === undefined ? "" : `${listen}:`}${port} so_keepalive=30s:5s:3;
        proxy_pass replicas;
        proxy_connect_timeout 2s;
        # Long enough for an idle \`kubectl exec\`. TCP keepalive closes connections to dead peers.
        proxy_timeout 4h;
        proxy_socket_keepalive on;
    }
}
`;
}
