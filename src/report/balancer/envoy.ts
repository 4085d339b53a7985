import { stringify } from "yaml";
import type { Balancer } from "./balancer.ts";

const types = "type.googleapis.com/envoy.extensions";

/** Envoy's static configuration. Only its health checks speak TLS: what clients send goes through untouched. */
export function envoy({ cluster, port, servers }: Balancer): string {
  const address = (host: string) => ({ socket_address: { address: host, port_value: port } });
  const document = {
    static_resources: {
      listeners: [
        {
          name: "api",
          address: address("0.0.0.0"),
          filter_chains: [
            {
              filters: [
                {
                  name: "envoy.filters.network.tcp_proxy",
                  typed_config: {
                    "@type": `${types}.filters.network.tcp_proxy.v3.TcpProxy`,
                    stat_prefix: "api",
                    cluster: "replicas",
                    // A replica that refuses a connection is leaving: another one takes it.
                    max_connect_attempts: 3,
                    idle_timeout: "14400s",
                  },
                },
              ],
            },
          ],
        },
      ],
      clusters: [
        {
          name: "replicas",
          type: "STRICT_DNS",
          connect_timeout: "2s",
          lb_policy: "LEAST_REQUEST",
          upstream_connection_options: {
            tcp_keepalive: { keepalive_time: 30, keepalive_interval: 5, keepalive_probes: 3 },
          },
          load_assignment: {
            cluster_name: "replicas",
            endpoints: [{ lb_endpoints: servers.map(({ host }) => ({ endpoint: { address: address(host) } })) }],
          },
          health_checks: [
            {
              timeout: "2s",
              interval: "2s",
              unhealthy_threshold: 2,
              healthy_threshold: 2,
              http_health_check: { path: "/readyz" },
              transport_socket_match_criteria: { checks: true },
            },
          ],
          transport_socket_matches: [
            {
              name: "checks",
              match: { checks: true },
              transport_socket: {
                name: "envoy.transport_sockets.tls",
                typed_config: { "@type": `${types}.transport_sockets.tls.v3.UpstreamTlsContext` },
              },
            },
          ],
        },
      ],
    },
  };
  return `# The API of cluster ${cluster}. TLS is passed through.\n${stringify(document)}`;
}
