import type { Backend, ClusterSpec } from "../cluster/cluster-spec.ts";
import type { Topology } from "../topology/topology.ts";
import {
  Construct,
  cdktfVersion,
  GcsBackend,
  GoogleProvider,
  LocalBackend,
  RootConstruct,
  TerraformStack,
} from "./cdktf/cdktf.ts";
import { isolatedSynth } from "./cdktf/isolated-synth.ts";
import { attributesOf, contentsOf, type StackContents } from "./cdktf/stack-contents.ts";
import { addControlPlane } from "./control-plane.ts";

/** Where state lives and which provider is used: what Terraform needs beside the topology. */
export interface StackSettings {
  readonly project: string;
  readonly region: string;
  readonly name: string;
  readonly backend: Backend;
  readonly googleProviderVersion: string;
}

/** What a stack needs of a spec beside the topology. */
export function stackSettings({ name, project, region, terraform }: ClusterSpec): StackSettings {
  return { name, project, region, backend: terraform.backend, googleProviderVersion: terraform.googleProviderVersion };
}

/** Terraform's JSON configuration. */
export interface TerraformJson extends Partial<StackContents> {
  readonly [block: string]: unknown;
}

/** A Terraform stack with backend, provider and, unless the topology is null, one control plane. */
export class ControlPlaneStack extends TerraformStack {
  constructor(
    scope: Construct,
    id: string,
    settings: StackSettings,
    topology: Topology | null,
    created: readonly string[] = [],
  ) {
    super(scope, id);
    const { project, region, name, backend } = settings;
    if (backend.kind === "gcs") {
      new GcsBackend(this, { bucket: backend.bucket, prefix: statePrefix(settings) });
    } else {
      // A path relative to where Terraform runs; `quorate apply` points it to the place that the spec names.
      new LocalBackend(this, { path: "terraform.tfstate" });
    }
    // Batching makes each change of a policy wait three seconds for others that never come.
    new GoogleProvider(this, "google", { project, region, batching: [{ enableBatching: false }] });
    this.addOverride("terraform.required_providers.google.version", settings.googleProviderVersion);
    if (topology !== null) addControlPlane(new Construct(this, name), topology, created);
  }
}

/** Where a cluster's state and lock lie in their bucket or directory. */
export function statePrefix({ project, name }: Pick<StackSettings, "project" | "name">): string {
  return `quorate/${project}/${name}`;
}

/**
 * The configuration for one topology (null: nothing), in memory; the same arguments give the same JSON. `created` are
 * replicas that applying it creates: they exist before they are announced to the others. That is all the
 * difference they make.
 */
export function synth(
  settings: StackSettings,
  topology: Topology | null,
  created: readonly string[] = [],
): TerraformJson {
  const surroundings = surroundingsOf(settings);
  if (topology === null) return surroundings;
  return { ...surroundings, ...isolatedSynth(() => contentsOf(newStack(settings, topology, created))) };
}

/** The JSON text of an empty stack for each kind of backend, with a setting's name between `@` in place of its value. */
const emptyStacks = new Map<Backend["kind"], string>();

/** Returns the configuration of a stack without resources. Synthesizing it for each cluster would take a fifth of the time. */
function surroundingsOf({ backend, ...settings }: StackSettings): TerraformJson {
  let text = emptyStacks.get(backend.kind);
  if (text === undefined) {
    const blank: StackSettings = {
      name: "@name@",
      project: "@project@",
      region: "@region@",
      googleProviderVersion: "@googleProviderVersion@",
      backend: backend.kind === "gcs" ? { kind: "gcs", bucket: "@bucket@" } : backend,
    };
    text = JSON.stringify(isolatedSynth(() => newStack(blank, null).toTerraform()));
    emptyStacks.set(backend.kind, text);
  }
  const values: Readonly<Record<string, string>> = { ...settings, ...backend };
  return JSON.parse(text.replace(/@(\w+)@/g, (_, key: string) => JSON.stringify(values[key]).slice(1, -1)));
}

/**
 * Only what the resources of `synth` for a topology are configured to be, without what tells Terraform how to go about
 * them. It costs less.
 */
export function synthAttributes(settings: StackSettings, topology: Topology | null): Partial<StackContents> {
  return topology === null ? {} : isolatedSynth(() => attributesOf(newStack(settings, topology)));
}

/** Not in an App, which makes the folders that it would write to. */
function newStack(settings: StackSettings, topology: Topology | null, created?: readonly string[]) {
  const root = new RootConstruct();
  root.node.setContext("cdktfVersion", cdktfVersion);
  return new ControlPlaneStack(root, settings.name, settings, topology, created);
}
