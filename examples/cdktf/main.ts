/** An app of your own with a Quorate control plane in one of its stacks. */
import { readFileSync } from "node:fs";
import { GoogleProvider } from "@cdktf/provider-google/lib/provider/index.js";
import { App, GcsBackend, TerraformStack } from "cdktf";
import { ControlPlane, parseCluster } from "quorate/constructs";

const { spec, warnings } = parseCluster(readFileSync("cluster.yaml", "utf8"));
for (const warning of warnings) console.warn(warning);

const app = new App();
const stack = new TerraformStack(app, spec.name);
new GoogleProvider(stack, "google", { project: spec.project, region: spec.region });
// `quorate apply` looks for the state here: in the bucket of cluster.yaml, under this prefix.
new GcsBackend(stack, { bucket: "acme-quorate", prefix: `quorate/${spec.project}/${spec.name}` });
new ControlPlane(stack, spec.name, { spec });
app.synth();
