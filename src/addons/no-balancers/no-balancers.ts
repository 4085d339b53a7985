import { noBalancers } from "../../topology/workloads/add-ons.ts";
import type { Manifest } from "../addon.ts";

const apiVersion = "admissionregistration.k8s.io/v1";
const metadata = { name: `quorate-${noBalancers}` };

/**
 * Refuses new Services of type LoadBalancer: Helm or an operator would make again what replicas delete. No file asks for it, only a
 * deletion (docs/decisions/0074).
 */
export const balancerRefusal: readonly Manifest[] = [
  {
    apiVersion,
    kind: "ValidatingAdmissionPolicy",
    metadata,
    spec: {
      matchConstraints: {
        resourceRules: [
          { apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE", "UPDATE"], resources: ["services"] },
        ],
      },
      validations: [
        {
          // The controller has to take its finalizer off those that exist.
          expression:
            "object.spec.type != 'LoadBalancer' || (oldObject != null && oldObject.spec.type == 'LoadBalancer')",
          message: "The cluster is being deleted, and gets no more load balancers. To keep it, run quorate apply",
        },
      ],
    },
  },
  {
    apiVersion,
    kind: "ValidatingAdmissionPolicyBinding",
    metadata,
    spec: { policyName: metadata.name, validationActions: ["Deny"] },
  },
];
