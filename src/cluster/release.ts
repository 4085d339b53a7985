import packageJson from "../../package.json" with { type: "json" };

/** The version of this release of Quorate, such as `1.2.3`. */
export const release: string = packageJson.version;
