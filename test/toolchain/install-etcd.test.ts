import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "@jest/globals";
import { etcdReleaseFor, provideEtcd } from "../../src/adapters/toolchain/install-etcd.ts";
import { etcdReleases } from "../../src/cluster/releases/releases.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-etcd-mirror-"));
const pinnedEtcd = etcdReleaseFor("3.6.16");
const name = `etcd-v${pinnedEtcd.version}-linux-amd64`;
const options = { archives: join(folder, "archives"), programs: join(folder, "programs"), log: () => {} };
afterAll(() => rmSync(folder, { recursive: true }));

(process.platform === "linux" && process.arch === "x64" ? test : test.skip)(
  "C4: etcd's archive is unpacked only if it has the expected checksum",
  async () => {
    for (const each of [name, "programs"]) mkdirSync(join(folder, each));
    for (const file of ["etcd", "etcdctl", "etcdutl", "README.md"]) writeFileSync(join(folder, name, file), file);
    const archive = execFileSync("tar", ["-czf", "-", "-C", folder, name]);
    const path = `/v${pinnedEtcd.version}/${name}.tar.gz`;
    const mirror = createServer(({ url }, response) => response.writeHead(url === path ? 200 : 404).end(archive));
    await new Promise<void>((done) => mirror.listen(0, "127.0.0.1", done));
    const env = { QUORATE_ETCD_MIRROR: `http://127.0.0.1:${(mirror.address() as AddressInfo).port}` };
    try {
      await expect(provideEtcd(env, options, pinnedEtcd)).rejects.toMatchObject({ code: "wrong-checksum" });
      expect(readdirSync(options.programs)).toEqual([]);
      const sums = [createHash("sha256").update(archive).digest("hex")];
      expect(readdirSync(await provideEtcd(env, options, { ...pinnedEtcd, sums }))).toEqual([
        "etcd",
        "etcdctl",
        "etcdutl",
      ]);
    } finally {
      mirror.close();
    }
  },
);

test("C4: a folder in QUORATE_ETCD that lacks a program is refused", async () => {
  await expect(provideEtcd({ QUORATE_ETCD: folder }, options, pinnedEtcd)).rejects.toMatchObject({
    code: "missing-program",
  });
});

test.each(Object.keys(etcdReleases))("C4: a backup of etcd 3.%s is drilled with that minor", (minor) => {
  expect(etcdReleaseFor(`3.${minor}.20`).version).toMatch(new RegExp(`^3\\.${minor}\\.`));
});
