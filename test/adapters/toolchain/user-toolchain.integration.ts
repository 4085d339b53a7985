import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "@jest/globals";
import { provideTerraform } from "../../../src/adapters/toolchain/provide-terraform.ts";
import { providerFallback, userTerraform } from "../../../src/adapters/toolchain/user-toolchain.ts";
import { environmentOf } from "../../../src/local-cloud/local-cloud.ts";
import { startReleaseMirror } from "../../kit/release-mirror.ts";

const local = environmentOf("http://127.0.0.1:1");
const silent = () => undefined;
const onCondaPlatform = process.platform === "linux" && process.arch === "x64" ? test : test.skip;
const saved = { ...process.env };

let folder: string;
let env: NodeJS.ProcessEnv;
let tunnels: string[];
/** Stands between the tests and HashiCorp, and lets nothing through. */
const proxy = createServer().on("connect", ({ url = "" }, socket) => {
  tunnels.push(url);
  socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
});

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "quorate-toolchain-"));
  tunnels = [];
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  process.env["HTTPS_PROXY"] = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  process.env["NO_PROXY"] = "127.0.0.1";
  // A micromamba whose package holds another program than the pinned one.
  const micromamba = `#!/bin/sh
[ "$1" = create ] || exit 0
echo "$@" >> '${folder}/asked'
/bin/mkdir -p "$5/bin" && printf '#!/bin/sh\\n: > ${folder}/ran\\n' > "$5/bin/terraform" && /bin/chmod +x "$5/bin/terraform"
`;
  mkdirSync(join(folder, "bin"));
  writeFileSync(join(folder, "bin", "micromamba"), micromamba, { mode: 0o755 });
  env = { PATH: join(folder, "bin"), XDG_CACHE_HOME: join(folder, "cache") };
});
afterEach(() => {
  process.env = { ...saved };
  proxy.close();
  rmSync(folder, { recursive: true });
});

test("D14: the command line installs Terraform once, and later runs need no download", async () => {
  const mirror = await startReleaseMirror(Buffer.from(`#!/bin/sh\necho '{"terraform_version":"1.13.2"}'\n`), [
    "1.13.2",
  ]);
  const options = {
    archives: folder,
    programs: folder,
    log: silent,
    wanted: { version: "1.13.2", sums: [mirror.sum] },
  };
  const mirrored = { ...env, QUORATE_TERRAFORM_MIRROR: mirror.url };
  const first = await provideTerraform(mirrored, options).finally(() => mirror.close());
  expect(first.version).toBe("1.13.2");
  expect(await provideTerraform(mirrored, options)).toEqual(first);
});

test("R19: for Google Cloud, nothing stands in for the vendors; the download goes through the user's proxy", async () => {
  await expect(userTerraform(env, silent)).rejects.toMatchObject({ code: "download-failed" });
  expect(tunnels).toContain("releases.hashicorp.com:443");
  expect(existsSync(join(folder, "asked"))).toBe(false);
  expect(providerFallback(env, silent)).toBeUndefined();
});

onCondaPlatform("R19: for a local cloud, conda-forge's Terraform is run only with the pinned checksum", async () => {
  for (let attempt = 0; attempt < 2; attempt++)
    await expect(userTerraform({ ...env, ...local }, silent)).rejects.toMatchObject({ code: "wrong-checksum" });
  expect(readFileSync(join(folder, "asked"), "utf8")).toContain("--override-channels --channel conda-forge terraform=");
  expect(existsSync(join(folder, "ran"))).toBe(false);
});

test("without micromamba, the error is that of the download", async () => {
  rmSync(join(folder, "bin", "micromamba"));
  await expect(userTerraform({ ...env, ...local }, silent)).rejects.toMatchObject({
    code: "download-failed",
    remedy: expect.stringContaining("QUORATE_TERRAFORM_MIRROR"),
  });
});
