import { expect, test } from "@jest/globals";
import { synth } from "../../src/constructs/synth.ts";
import { desiredTopology } from "../../src/topology/desired.ts";
import { resourceType } from "../../src/topology/names.ts";
import { applied } from "../kit/cluster/applied.ts";
import { settings, specOf, startupScript } from "../kit/cluster/cluster-fixture.ts";
import { python } from "../kit/python.ts";

/** Prints the configuration that an instance with these metadata attributes gives to kubeadm. */
const kubeadmConfiguration = `
import json, sys
from quorate import metadata
attributes = json.load(sys.stdin)
metadata.read = lambda path: attributes.get(path.removeprefix("instance/attributes/"), "")
from quorate.kubeadm.configuration import cluster_configuration
from quorate.settings import current_settings
settings = current_settings()
json.dump(cluster_configuration(settings, "token", settings.endpoint, settings.extra_sans), sys.stdout)
`;

test("settings get from the spec through an instance's metadata into kubeadm's configuration", async () => {
  const { network, endpoint } = specOf("b");
  const spec = specOf("b", "always", {
    network: { ...network, podCidr: "10.64.0.0/14", serviceCidr: "10.112.0.0/16" },
    endpoint: { ...endpoint, port: 443, extraSans: ["api.example.com"] },
  });
  const resources = applied(synth(settings, desiredTopology(spec, startupScript)));
  const instance = resources.find(({ type }) => type === resourceType.instance);
  expect(await python(kubeadmConfiguration, instance?.attributes["metadata"])).toMatchObject({
    controlPlaneEndpoint: "192.0.2.1:443",
    networking: { podSubnet: "10.64.0.0/14", serviceSubnet: "10.112.0.0/16" },
    apiServer: { certSANs: expect.arrayContaining(["api.example.com"]) },
  });
});
