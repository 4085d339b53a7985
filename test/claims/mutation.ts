/** One line of the code broken on purpose. The claim's named test must fail with it, or it does not hold the claim. */
export interface Mutation {
  /** The first words of the claim's row in test/claims/README.md. */
  readonly claim: string;
  readonly file: string;
  /** Stands exactly once in the file. */
  readonly find: string;
  readonly replace: string;
  readonly test: string;
  /** Part of the test's title. */
  readonly name: string;
}
