import * as z from "zod";

export const providerBody = z.object({
  attributeMapping: z.looseObject({
    "google.subject": z.literal("assertion.sub", "The local cloud knows no other mapping."),
  }),
  attributeCondition: z.string().optional(),
  oidc: z.object({
    issuerUri: z.string().startsWith("https://"),
    allowedAudiences: z.array(z.string()).default([]),
    /** The local cloud asks no issuer for its keys. */
    jwksJson: z.string().default('{"keys":[]}'),
  }),
});

/** Whose tokens a workload identity pool accepts. */
export type IdentityProvider = z.output<typeof providerBody>;

export interface AccessToken {
  /** Whose it is, as policies name members. */
  readonly member: string;
  /** Milliseconds since the Unix epoch. */
  readonly until: number;
}
