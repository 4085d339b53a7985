import { expect, test } from "@jest/globals";
import { rehearsedVersions } from "../../../src/cli/rehearse/rehearsed-versions.ts";
import { specWith } from "../../change/upgrade/versions-fixture.ts";

test.each([
  ["1.35.2", "1.35.2", "1.36.3", "1.36.3"],
  ["1.35.2", "1.35.9", "1.36.3", "1.37.3"],
  ["1.35.2", "1.36.8", "1.36.3", "1.37.3"],
  ["1.35.2", "1.36.8/1.35.2", "1.36.3", "1.37.3/1.36.3"],
  ["1.36.8/1.35.2", "1.35.2", "1.37.3/1.36.3", "1.36.3"],
  ["1.36.8/1.35.2", "1.36.8", "1.37.3/1.36.3", "1.37.3"],
  ["1.37.1", "1.37.1 etcd 3.7.2", "1.36.3", "1.36.3 etcd 3.7.5"],
])("D11: %s → %s is rehearsed as %s → %s", (from, to, ...expected) => {
  const texts = rehearsedVersions(specWith(from), specWith(to)).map(
    ({ kubernetesVersion, emulatedVersion, etcdVersion }) =>
      kubernetesVersion + (emulatedVersion ? `/${emulatedVersion}` : "") + (etcdVersion ? ` etcd ${etcdVersion}` : ""),
  );
  expect(texts).toEqual(expected);
});
