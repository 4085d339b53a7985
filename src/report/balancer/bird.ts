import type { Balancer } from "./balancer.ts";
import { addressOf } from "./keepalived.ts";

/**
 * `bird.conf` for BIRD 2: each of several machines that run another program of this table tells the routers beside it, by OSPF, that the
 * endpoint's address is there. Routers divide clients among those that do.
 */
export function bird({ cluster, host }: Balancer): string {
  const address = addressOf(host);
  return `# The address of cluster ${cluster}'s API, on each of several machines that run HAProxy, nginx or Envoy.
# A machine with this address on the interface "api" gets traffic. Let the load balancer's systemd unit add and remove it:
#   ExecStartPre=+-/sbin/ip link add api type dummy
#   ExecStartPre=+/sbin/ip link set api up
#   ExecStartPost=+/sbin/ip address replace ${address}/32 dev api
#   ExecStopPost=+/sbin/ip address delete ${address}/32 dev api
# The router ID must be unique, so it cannot be the shared address.
router id from "eth0";
log stderr { warning, error, fatal };

protocol device {
    scan time 1;
}

protocol kernel {
    ipv4 {
        import none;
        # One ECMP route for each machine.
        export where source = RTS_OSPF;
    };
    merge paths on;
}

protocol ospf v2 {
    ecmp on;
    ipv4;
    area 0 {
        # The shared address: no OSPF neighbours on this interface.
        interface "api" {
            stub;
        };
        # Towards the routers. They must have the same intervals.
        interface "eth0" {
            hello 1;
            dead 3;
        };
    };
}
`;
}
