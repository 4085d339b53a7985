import { describe, expect, test } from "@jest/globals";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { hashesVariable, pinnedVersion, providerLock } from "../../src/terraform/google-provider.ts";
import { validFile } from "../kit/cluster/valid-file.ts";

const h1 = `h1:${"A".repeat(43)}=`;

describe("R19: the lock file names one provider, by its checksums", () => {
  test.each(["5.39.0", "6.50.0", pinnedVersion])("%s is locked without any setting, for each registry", (version) => {
    const [terraform = "", tofu = ""] = (["terraform", "tofu"] as const).map((each) => providerLock(each, version, {}));
    expect(terraform.match(/^provider .*/gm)).toEqual(['provider "registry.terraform.io/hashicorp/google" {']);
    expect(tofu.match(/^provider .*/gm)).toEqual(['provider "registry.opentofu.org/hashicorp/google" {']);
    const sums = [terraform, tofu].map((lock) => lock.match(/"zh:[0-9a-f]{64}"/g) ?? []);
    for (const each of sums) expect(each.length).toBeGreaterThanOrEqual(10);
    expect(new Set(sums.flat()).size).toBe(sums.flat().length);
  });

  test.each(["terraform", "tofu"] as const)("D15: hashes of an earlier default do not stop %s", (product) => {
    const earlier = providerLock(product, "6.50.0", {}).match(/zh:\w+/g) ?? [];
    const env = { [hashesVariable]: [h1, ...earlier].join(" ") };
    expect(providerLock(product, pinnedVersion, env)).toBe(providerLock(product, pinnedVersion, {}));
    expect(providerLock(product, "6.50.0", env)).toContain(h1);
  });

  test("the pinned release is the one that cluster files have unless they name another", () => {
    const text = validFile.replace(/^ +googleProviderVersion: .*\n/m, "");
    expect(parseClusterFile(text, "a.yaml").spec?.terraform.googleProviderVersion).toBe(pinnedVersion);
  });

  test.each([
    ["another version", "terraform", "6.49.0"],
    ["another version for OpenTofu", "tofu", "7.32.0"],
  ] as const)("%s is not run without checksums of the operator's", (_, product, version) => {
    expect(() => providerLock(product, version, {})).toThrow(expect.objectContaining({ code: "unpinned-provider" }));
    const lock = providerLock(product, version, { [hashesVariable]: `\n ${h1}\n` });
    expect(lock).toContain(`version     = "${version}"`);
    expect(lock.match(/"(?:h1|zh):.*"/g)).toEqual([`"${h1}"`]);
  });

  test.each(["h1:short=", `sha256:${"0".repeat(64)}`, '"]\n}\nprovider "registry.terraform.io/evil/x" {'])(
    "what is no hash does not get into it: %j",
    (hashes) => {
      const env = { [hashesVariable]: hashes };
      expect(() => providerLock("terraform", pinnedVersion, env)).toThrow(
        expect.objectContaining({ code: "unpinned-provider" }),
      );
    },
  );
});
