import type { Plan } from "../../plan/plan.ts";
import { deletesCluster } from "../../plan/request.ts";
import { type Proposal, propose } from "../../propose/propose.ts";
import type { Cloud } from "../ports.ts";

/** Returns the plan, refused if the project lacks the quota, the machine types or the network for one of its steps. */
export async function proposeWithinProject(proposal: Proposal, cloud: Cloud): Promise<Plan> {
  const plan = propose(proposal);
  const { spec, observed, request } = proposal;
  if (deletesCluster(request)) return plan;
  const objections = (await cloud.objections?.({ spec, observed, stages: plan.steps.map(({ after }) => after) })) ?? [];
  return objections.length === 0 ? plan : propose({ ...proposal, objections });
}
