/** How a project differs from one that is set up. Most projects have no row. */
export interface Project {
  /** Such as `billingAccounts/0A1B2C-3D4E5F-6A7B8C`; null from the project's creation until an account is linked. */
  readonly billingAccount?: string | null;
  /** True if an organization policy kept Google from making the network `default`. */
  readonly skippedNetwork?: boolean;
}
