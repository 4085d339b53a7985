/**
 * What Terraform, its google provider and Google's libraries read: where programs, homes and temporary files are, how to
 * reach the network, credentials, and settings of Go's runtime. Nothing else of a runner's environment is theirs.
 */
const NEEDED =
  /^(PATH|HOME|USER|LOGNAME|USERPROFILE|APPDATA|LOCALAPPDATA|SYSTEMROOT|TMPDIR|TMP|TEMP|LANG|LC_.*|XDG_.*|SSL_CERT_(FILE|DIR)|(HTTPS?|ALL|NO)_PROXY|TF_.*|GOOGLE_.*|CLOUDSDK_.*|GCE_METADATA_.*|GO(GC|MEMLIMIT|MAXPROCS|DEBUG))$/i;

/**
 * What would change which resources, state, variables or providers a command means behind its caller's back, and what
 * lets a provider that was installed before past the lock file.
 */
const DROPPED =
  /^(TF_CLI_ARGS(_.*)?|TF_WORKSPACE|TF_DATA_DIR|TF_INPUT|TF_VAR_.*|TF_PLUGIN_CACHE_MAY_BREAK_DEPENDENCY_LOCK_FILE)$/;

/** Environment for terraform: what it needs of ours, then `extra`, then what running without a person needs. */
export function terraformEnvironment(
  inherited: NodeJS.ProcessEnv,
  extra: Readonly<Record<string, string>>,
): NodeJS.ProcessEnv {
  const kept = Object.entries(inherited).filter(([name]) => NEEDED.test(name) && !DROPPED.test(name));
  const env = { ...Object.fromEntries(kept), ...extra };
  const iam = env["GOOGLE_IAM_CUSTOM_ENDPOINT"];
  return {
    // Version 7 of the provider manages service accounts through this endpoint, and would bypass a custom one for IAM.
    ...(iam ? { GOOGLE_IAM_BETA_CUSTOM_ENDPOINT: iam.replace(/\/*(v1\/*)?$/, "/v1/") } : {}),
    ...env,
    TF_IN_AUTOMATION: "1",
    TF_INPUT: "0",
    CHECKPOINT_DISABLE: "1",
    NO_COLOR: "1",
  };
}

/** Returns the URL of the local cloud that these variables point to, or undefined if the cloud is elsewhere. */
export function localCloudUrl(env: Readonly<Record<string, string | undefined>>): string | undefined {
  const compute = env["GOOGLE_COMPUTE_CUSTOM_ENDPOINT"] ?? "";
  if (!URL.canParse(compute)) return undefined;
  const { hostname, origin } = new URL(compute);
  return ["127.0.0.1", "localhost", "[::1]"].includes(hostname) ? origin : undefined;
}

/**
 * Returns variables that keep the google provider from calling Google when it works on a local cloud. At each start it asks
 * Google who the caller is, and no setting turns that off. So its proxy is the local cloud, which refuses every tunnel.
 */
export function providerIsolation(env: Readonly<Record<string, string | undefined>>): Record<string, string> {
  const url = localCloudUrl(env);
  return url === undefined ? {} : { HTTPS_PROXY: url, https_proxy: url, NO_PROXY: "", no_proxy: "" };
}
