import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import releases from "../../../src/bootstrap/instance/quorate/install/releases.json" with { type: "json" };
import { ask, python } from "../../kit/python.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-download-"));
const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");
const kubeadm = (version: string) => `dl.k8s.io/release/v${version}/bin/linux/amd64/kubeadm`;
/** By the version in the path. All but the first are unpinned. */
const checksumFiles: Readonly<Record<string, string>> = {
  "1.36.3": sha256("program"),
  "1.36.90": sha256("program"),
  "1.36.91": sha256("another program"),
  "1.36.92": "<html>Please log in</html>",
};
let server: Server;
let mirrors: { packages: string; certificate_authority: string };

beforeAll(async () => {
  const request = "req -x509 -newkey ed25519 -nodes -subj /CN=mirror -addext subjectAltName=IP:127.0.0.1";
  execFileSync("openssl", `${request} -keyout key -out cert`.split(" "), { cwd: folder, stdio: "ignore" });
  const [key, cert] = ["key", "cert"].map((name) => readFileSync(join(folder, name), "utf8"));
  server = createServer({ key, cert }, ({ url = "" }, response) => {
    const version = /\/v([\d.]+)\//.exec(url)?.[1] ?? "";
    if (version === "1.36.93") response.writeHead(302, { location: "http://127.0.0.1:1/" }).end();
    else if (version === "1.36.94") response.writeHead(302, { location: url.replace(version, "1.36.90") }).end();
    else if (version === "1.36.95") response.writeHead(200, { "content-length": 99, connection: "close" }).end("pro");
    else if (checksumFiles[version] === undefined) response.writeHead(404).end();
    else response.end(url.endsWith(".sha256") ? checksumFiles[version] : "program");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  mirrors = {
    packages: `https://127.0.0.1:${(server.address() as AddressInfo).port}`,
    certificate_authority: cert ?? "",
  };
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

const downloading = `
import json, sys
from quorate.install import download
from quorate.install.mirrors import Mirrors
download.say = lambda _: None
def answer(path, mirrors):
    try:
        with download.verified(path, Mirrors(**mirrors)) as file:
            return file.read().decode()
    except OSError as error:
        return f"refused: {error}"
json.dump([answer(*each) for each in json.load(sys.stdin)], sys.stdout)`;

function download(...cases: readonly (readonly [version: string, more?: object])[]): Promise<unknown> {
  const input = cases.map(([version, more]) => [kubeadm(version), { ...mirrors, ...more }]);
  return python(downloading, input, { no_proxy: "*" });
}

const refused = (why: string) => expect.stringMatching(new RegExp(`^refused: https://.*${why}`));

test("a file with another checksum is refused, whatever the mirror says of it", async () => {
  const checksums = { [kubeadm("1.36.90")]: `sha256:${sha256("mine")}` };
  expect(await download(["1.36.3"], ["1.36.90", { checksums }], ["1.36.91"])).toEqual([
    refused(
      `is ${sha256("program")}, but this release of Quorate has ${releases.sha256[`dl.k8s.io/release/v1.36.3/bin/linux/amd64/kubeadm`]}`,
    ),
    refused(`but spec.mirrors.checksums has ${sha256("mine")}`),
    refused(`kubeadm.sha256 has ${sha256("another program")}`),
  ]);
});

test("the cluster file's checksum admits an own build, and an unpinned version takes the published one", async () => {
  const checksums = { [kubeadm("1.36.3")]: `sha256:${sha256("program")}` };
  expect(await download(["1.36.3", { checksums }], ["1.36.90"], ["1.36.94"])).toEqual(Array(3).fill("program"));
});

test("an upgrade stages a verified program, replaces nothing, and leaves no file of a refused one", async () => {
  const staging = `
import os
from quorate.install import download, programs
from quorate.install.mirrors import Mirrors
download.say = lambda _: None
programs.answer = lambda *_: "v1.36.3"
def answer(folder, mirrors, version):
    programs._STAGED, programs.follow = folder, lambda: Mirrors(**mirrors)
    try:
        return programs.stage("kubeadm", version)
    except OSError:
        return os.listdir(folder)`;
  const staged = join(folder, "staged");
  expect(
    await ask(
      staging,
      ["1.36.90", "1.36.91", "1.36.3"].map((version) => [staged, mirrors, version]),
    ),
  ).toEqual([join(staged, "1.36.90/kubeadm"), ["1.36.90"], "/usr/bin/kubeadm"]);
  expect(readFileSync(join(staged, "1.36.90/kubeadm"), "utf8")).toBe("program");
});

test("nothing is taken without a checksum, over plain HTTP, in part or from a server of an unknown CA", async () => {
  const unknownCa = ["1.36.90", { certificate_authority: "" }] as const;
  expect(await download(["1.36.92"], ["1.36.99"], ["1.36.93"], ["1.36.95"], unknownCa)).toEqual([
    refused("contains no checksum"),
    refused("404"),
    refused("unknown url type: http"),
    refused("ended early"),
    refused("CERTIFICATE_VERIFY_FAILED"),
  ]);
});

test("without a mirror, each program is asked of its publisher and has a pinned checksum, for both architectures", async () => {
  const program = `
from quorate.install import download, releases
from quorate.install.mirrors import Mirrors
def fetch(url, *_):
    raise OSError(url)
download._fetch = fetch
def answer(name, version, arch):
    releases.ARCH = arch
    try:
        download.verified(releases.path_of(name, version), Mirrors()).__enter__()
    except OSError as url:
        return str(url)`;
  const cases = Object.entries(releases.programs).flatMap(([name, about]) =>
    ["amd64", "arm64"].map((arch) => [name, "version" in about ? null : "1.36.3", arch]),
  );
  const urls = (await ask(program, cases)) as string[];
  expect(Object.keys(releases.sha256).map((path) => `https://${path}`)).toEqual(expect.arrayContaining(urls));
  expect(new Set(urls).size).toBe(cases.length);
});

test("only executable files are unpacked, and none outside the folder", async () => {
  const program = `
import io, tarfile
from quorate.install import download
def answer():
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w:gz") as tar:
        for name, mode, kind in [("bin/ctr", 0o755, b"0"), ("../up", 0o755, b"0"), ("LICENSE", 0o644, b"0"), ("link", 0o777, b"2")]:
            member = tarfile.TarInfo(name)
            member.mode, member.type = mode, kind
            tar.addfile(member)
    archive.seek(0)
    return [name for name, _ in download.executables(archive)]`;
  expect(await ask(program, [[]])).toEqual([["ctr", "up"]]);
});

test("removing the mirrors deletes Quorate's files, and keeps those of others", async () => {
  const files = mkdtempSync(join(folder, "etc-"));
  const [ours, theirs] = [join(files, "ours"), join(files, "theirs")];
  writeFileSync(theirs, "server = 'spegel'");
  const program = "from quorate.install import mirrors\nmirrors.say = lambda _: None\nanswer = mirrors.write";
  await ask(program, [[{ [ours]: "text", [theirs]: "" }]]);
  expect(readdirSync(files).sort()).toEqual(["ours", "theirs"]);
  await ask(program, [[{ [ours]: "", [theirs]: "" }]]);
  expect(readdirSync(files)).toEqual(["theirs"]);
});
