import type { Balancer } from "./balancer.ts";

/** A Caddyfile for Caddy with the module caddy-l4. */
export function caddy({ cluster, port, servers }: Balancer): string {
  return `# The API of cluster ${cluster}. TLS is passed through.
# Needs a Caddy that was built with github.com/mholt/caddy-l4.
{
	layer4 {
		:${port} {
			route {
				proxy {
					lb_policy least_conn
					lb_try_duration 5s
					health_interval 2s
${servers.map(({ host }) => `\t\t\t\t\tupstream ${host}:${port}\n`).join("")}				}
			}
		}
	}
}
`;
}
