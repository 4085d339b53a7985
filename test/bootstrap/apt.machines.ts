import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "@jest/globals";
import { ensurePackages, forImages } from "../../scripts/lab/packages.ts";
import { ensureMachineImage } from "../../scripts/machine-image/machine-image.ts";
import { instanceFile } from "../../src/bootstrap/instance-files.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { GpgKeys } from "./gpg-keys.ts";

const hosts = { kubernetes: "pkgs.k8s.io", docker: "download.docker.com" };
const log = (line: string) => void process.stderr.write(`${line}\n`);

/** Fields of a package, and shell scripts: what its program does, and what is done once it is unpacked. */
interface Package {
  readonly name: string;
  readonly version: string;
  readonly fields?: string;
  readonly program?: string;
  readonly installed?: string;
}

// Without root there are no namespaces.
(canMakeNamespaces ? describe : describe.skip)("packages.sh with Debian's apt", () => {
  const keys = new GpgKeys();
  const scratch = mkdtempSync(join(tmpdir(), "quorate-apt-"));
  let image = "";

  function write(path: string, content: string | Buffer, mode = 0o644): void {
    mkdirSync(dirname(join(scratch, path)), { recursive: true });
    writeFileSync(join(scratch, path), content);
    chmodSync(join(scratch, path), mode);
  }

  const run = (folder: string, program: string, ...words: readonly string[]) =>
    execFileSync(program, words, { cwd: join(scratch, folder), stdio: "pipe" });

  function makePackage(folder: string, { name, version, fields = "", program = "true", installed }: Package): void {
    const about = `Package: ${name}\nVersion: ${version}\nArchitecture: all\nMaintainer: lab\nDescription: lab\n${fields}`;
    write("draft/DEBIAN/control", about);
    if (installed !== undefined) write("draft/DEBIAN/postinst", `#!/bin/sh\n${installed}\n`, 0o755);
    const command = name.replace(".io", "");
    write(`draft/usr/bin/${command}`, `#!/bin/sh\n${program}\n`, 0o755);
    write(`draft/lib/systemd/system/${command}.service`, "[Install]\nWantedBy=multi-user.target\n");
    mkdirSync(join(scratch, folder), { recursive: true });
    run(".", "dpkg-deb", "--root-owner-group", "-Znone", "--build", "draft", join(folder, `${name}_${version}.deb`));
    rmSync(join(scratch, "draft"), { recursive: true });
  }

  /** Signs the list of a repository's packages. */
  function sign(folder: string, key: string, ...about: readonly string[]): void {
    const options = about.map((one) => `--option=APT::FTPArchive::Release::${one}`);
    write("Release", run(folder, "apt-ftparchive", ...options, "release", "."));
    keys.run(
      "--yes",
      "--local-user",
      key,
      "--output",
      join(scratch, folder, "InRelease"),
      "--clearsign",
      join(scratch, "Release"),
    );
  }

  const flat = `web/${hosts.kubernetes}/core:/stable:/v1.36/deb`;

  beforeAll(async () => {
    image = await ensureMachineImage({ log });
    await ensurePackages(log, forImages);
    const known = { kubernetes: keys.make("kubernetes"), docker: keys.make("docker") };
    for (const name of ["kubelet", "kubeadm", "kubectl"]) {
      for (const patch of [2, 3, 10]) makePackage(flat, { name, version: `1.36.${patch}-1.1` });
    }
    // It fails on the first attempt.
    const installed = "[ -e /prepared ] || { touch /prepared; exit 1; }";
    makePackage(flat, { name: "kubelet", version: "1.36.3-1.1", installed });
    write(`${flat}/Packages`, run(flat, "apt-ftparchive", "packages", "."));
    sign(flat, "kubernetes");
    write(`${flat}/Release.key`, keys.exported("kubernetes"));

    const top = `web/${hosts.docker}/linux/debian`;
    const architecture = String(run(".", "dpkg", "--print-architecture")).trim();
    const list = `dists/bookworm/stable/binary-${architecture}`;
    // As Docker's, it takes the place of the distribution's.
    const fields = "Provides: containerd, runc\nConflicts: containerd, runc\nReplaces: containerd, runc\n";
    const program = "echo SystemdCgroup = false";
    for (const version of ["2.1.5-1~debian.12~bookworm", "2.2.1-1~debian.12~bookworm", "2.3.0-1~debian.12~bookworm"])
      makePackage(`${top}/pool`, { name: "containerd.io", version, fields, program });
    write(`${top}/${list}/Packages`, run(top, "apt-ftparchive", "packages", "pool"));
    sign(`${top}/dists/bookworm`, "docker", "Codename=bookworm", "Components=stable", `Architectures=${architecture}`);
    write(`${top}/gpg`, keys.exported("docker"));

    const names = Object.values(hosts).map((host) => `DNS:${host}`);
    const request = [
      "-x509",
      "-newkey",
      "ec",
      "-pkeyopt",
      "ec_paramgen_curve:prime256v1",
      "-noenc",
      "-subj",
      "/CN=lab",
    ];
    const files = ["-keyout", "key.pem", "-out", "certificate.pem"];
    run(".", "openssl", "req", ...request, "-addext", `subjectAltName=${names}`, ...files);

    const pinned = (text: string, [name, key]: readonly string[]) =>
      text.replace(new RegExp(`(readonly ${name}_key=)\\w+`), `$1${key}`);
    write("upper/packages.sh", Object.entries(known).reduce(pinned, instanceFile("packages.sh")));
  }, 900_000);
  afterAll(() => {
    keys.forget();
    rmSync(scratch, { recursive: true, force: true });
  });

  function debian(...command: readonly string[]) {
    const words = [image, scratch, ...command];
    const { status, stdout, stderr } = spawnSync(join(import.meta.dirname, "apt.sh"), words, { encoding: "utf8" });
    return { status, stdout, said: stdout + stderr };
  }
  const installed = () =>
    debian("dpkg-query", "--show", "--showformat=${Package} ${Version} ${Status}\\n", "containerd*", "kube*").stdout;

  test("begins again where a run was cut short, and installs exactly the versions that are asked for", () => {
    expect(debian("bash", "/packages.sh", "1.36.3").status).not.toBe(0);
    expect(installed()).toContain("half-configured");
    const { status, said } = debian("bash", "/packages.sh", "1.36.3");
    expect({ status, said: status === 0 ? "" : said }).toEqual({ status: 0, said: "" });
    expect(
      installed()
        .split("\n")
        .filter((line) => line.endsWith(" installed")),
    ).toEqual([
      "containerd.io 2.2.1-1~debian.12~bookworm hold ok installed",
      "kubeadm 1.36.3-1.1 hold ok installed",
      "kubectl 1.36.3-1.1 hold ok installed",
      "kubelet 1.36.3-1.1 hold ok installed",
    ]);
  }, 300_000);

  test("installs an older version than an image has, though that is held", () => {
    expect(debian("bash", "/packages.sh", "1.36.2").status).toBe(0);
    expect(installed()).toMatch(/kubeadm 1\.36\.2-1\.1 hold[\s\S]*kubelet 1\.36\.2-1\.1 hold/);
  }, 300_000);

  test("installs nothing that another key has signed", () => {
    keys.make("somebody else's");
    sign(flat, "somebody else's");
    const { status, said } = debian("bash", "/packages.sh", "1.36.10");
    expect(status).not.toBe(0);
    expect(said).toMatch(/not signed|NO_PUBKEY/);
    expect(installed()).not.toContain("1.36.10");
  }, 300_000);
});
