import { execFileSync } from "node:child_process";
import { hostname } from "node:os";
import { expect, test } from "@jest/globals";

const asRoot = process.getuid?.() === 0 ? test : test.skip;

asRoot("a user without an entry in /etc/passwd, as with `docker run --user`, is named by ID", () => {
  const program = `const { thisUser } = await import("./src/adapters/system.ts");
process.setuid(54321);
console.log(thisUser());`;
  const printed = execFileSync(process.execPath, ["--input-type=module", "--eval", program], { encoding: "utf8" });
  expect(printed).toBe(`54321@${hostname()}\n`);
});
