import { compareVersions, type Minor, newestOf } from "../../cluster/releases/releases.ts";

/** Returns the latest patch release of a minor as Kubernetes publishes it, or the newest known one if that cannot be read. */
export async function latestRelease(
  minor: Minor,
  env: NodeJS.ProcessEnv,
  log: (line: string) => void,
): Promise<string> {
  const url = `${(env["QUORATE_KUBERNETES_MIRROR"] || "https://dl.k8s.io").replace(/\/+$/, "")}/release/stable-1.${minor}.txt`;
  const text = await fetch(url, { signal: AbortSignal.timeout(20_000) })
    .then((answer) => (answer.ok ? answer.text() : ""))
    .catch(() => "");
  const published = new RegExp(`^v(1\\.${minor}\\.(?:0|[1-9]\\d{0,2}))\\s*$`).exec(text)?.[1];
  if (published === undefined) log(`${url} names no release, so ${newestOf(minor)} counts as the latest`);
  return published !== undefined && compareVersions(published, newestOf(minor)) > 0 ? published : newestOf(minor);
}
