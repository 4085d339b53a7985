import { codes } from "../../cluster/codes.ts";
import { fullZone } from "../../cluster/edit/zone.ts";
import { cidrProblem } from "../../cluster/file/cidr.ts";
import { replicaCount } from "../../cluster/file/control-plane.ts";
import { bucketName, clusterName, nameProblem, projectId, regionName, zoneName } from "../../cluster/file/names.ts";
import { knownZones } from "../../cluster/known-zones.ts";
import type { Problem } from "../../cluster/problem.ts";
import { quote } from "../../cluster/quote.ts";
import { missingZone, zonesInRegion } from "../../cluster/rules/zones.ts";
import type { Surroundings } from "./surroundings.ts";

/** In the list of ranges: the address of this machine. */
export const me = "me";

/** Answers as they are typed: lists with commas. */
export type Answers = Readonly<Partial<Record<Key, string>>>;
type Key = "name" | "project" | "region" | "zones" | "allowedCidr" | "bucket";
type MaybeLater<T> = T | undefined | Promise<T | undefined>;

/** One thing that `quorate init` must know. */
export interface Question {
  readonly key: Key;
  readonly flag: string;
  /** Completes "There is no …". */
  readonly what: string;
  readonly prompt: string;
  /** What is proposed, from the answers before it. */
  readonly proposal?: (answers: Answers, around: Surroundings) => MaybeLater<string>;
  /** What is wrong with an answer, given the valid ones before it; undefined when nothing is. */
  readonly problem: (answer: string, answers: Answers, around: Surroundings) => MaybeLater<Problem>;
}

/** In the order in which they are asked. */
export const questions: readonly Question[] = [
  {
    key: "name",
    flag: "--name",
    what: "cluster name",
    prompt: "Name of the cluster",
    proposal: () => "prod",
    problem: (answer) => nameProblem(clusterName, answer),
  },
  {
    key: "project",
    flag: "--project",
    what: "project",
    prompt: "ID of the Google Cloud project",
    proposal: (_, { gcloud }) => gcloud.project,
    problem: (answer) => nameProblem(projectId, answer),
  },
  {
    key: "region",
    flag: "--region",
    what: "region",
    prompt: "Region",
    proposal: (_, { gcloud }) => gcloud.region ?? "europe-west1",
    problem: async (answer, { project }, { zones }) => {
      const problem = nameProblem(regionName, answer);
      if (problem !== undefined || project === undefined) return problem;
      const isMissing = (await zones(project, answer))?.length === 0;
      const message = `Google Cloud has no region ${quote(answer)}`;
      return isMissing ? { code: "Q023", message, remedy: regionName.remedy } : undefined;
    },
  },
  {
    key: "zones",
    flag: "--zones",
    what: "list of zones",
    prompt: "Zones, one for each replica (three survive the loss of any one)",
    proposal: async (answers, around) => {
      const zones = (await zonesToday(answers, around)) ?? knownZones(answers.region ?? "");
      return zones
        .slice(0, 3)
        .map((zone) => zone.slice(-1))
        .join();
    },
    problem: zonesProblem,
  },
  {
    key: "allowedCidr",
    flag: "--allowed-cidr",
    what: "range that may reach the API",
    prompt: `IP ranges that may connect to the API (${me}: this machine's address)`,
    proposal: () => me,
    problem: async (answer, _, { address }) => {
      const ranges = listOf(answer);
      if (ranges.includes(me) && (await address()) === undefined) return unknownAddress;
      const written = ranges.length === 0 ? [answer] : ranges.filter((range) => range !== me);
      return written.map(cidrProblem).find((each) => each !== undefined);
    },
  },
  {
    key: "bucket",
    flag: "--bucket",
    what: "bucket for Terraform's state",
    prompt: "Cloud Storage bucket for Terraform's state",
    proposal: ({ project }) => (project === undefined ? undefined : `${project}-quorate`),
    problem: (answer) => nameProblem(bucketName, answer),
  },
];

/** The parts of an answer that is a list. */
export function listOf(answer: string): string[] {
  return answer.split(/[\s,]+/).filter((part) => part !== "");
}

const unknownAddress: Problem = {
  code: "Q075",
  message: "This machine's public IP address could not be determined",
  remedy: "Write it as a range, such as 203.0.113.7/32",
};

async function zonesProblem(answer: string, answers: Answers, around: Surroundings): Promise<Problem | undefined> {
  const { region } = answers;
  if (region === undefined) return replicasProblem(region, listOf(answer));
  const zones = listOf(answer).map((zone) => fullZone(region, zone));
  const problem = zones.map((zone) => nameProblem(zoneName, zone)).find(Boolean) ?? replicasProblem(region, zones);
  if (problem !== undefined) return problem;
  const today = await zonesToday(answers, around);
  const missing = today && zones.find((zone) => !today.includes(zone));
  return missing === undefined ? undefined : missingZone(missing, region, today ?? []);
}

function replicasProblem(region: string | undefined, zones: readonly string[]): Problem | undefined {
  const controlPlane = { acceptTwoReplicas: false, replicas: zones.map((zone) => ({ zone })) };
  const problems = [...zonesInRegion({ spec: { region, controlPlane } }), ...replicaCount(controlPlane)].map(
    ({ problem }) => problem,
  );
  const problem = problems.find(({ code }) => codes[code].severity === "error");
  return problem?.code === "Q041" ? { ...problem, remedy: "Give one zone or three" } : problem;
}

/** The zones of the region, as Google says; undefined where nobody can say. */
async function zonesToday({ project, region }: Answers, around: Surroundings): Promise<readonly string[] | undefined> {
  if (project === undefined || region === undefined) return undefined;
  const zones = await around.zones(project, region);
  // Zones for AI have longer names, and few machine types.
  const usual = zones?.filter((zone) => nameProblem(zoneName, zone) === undefined) ?? [];
  return usual.length === 0 ? undefined : usual;
}
