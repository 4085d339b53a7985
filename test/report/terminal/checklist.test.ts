import { expect, test } from "@jest/globals";
import { renderChecklist } from "../../../src/report/terminal/checklist.ts";

test("a checklist wraps what it says, but no command, and shows no control character", () => {
  const command = `gcloud services enable ${"compute.googleapis.com ".repeat(5)}--project=acme`;
  const findings = [
    { state: "ok", subject: "NAT", says: "is there", commands: [] },
    {
      state: "missing",
      subject: "APIs",
      says: "some of the interfaces of Google are switched off",
      commands: [command],
    },
    { state: "unknown", subject: "policies", says: "could not be checked: \u001b[2J no", commands: [] },
  ] as const;
  expect(renderChecklist(findings, { color: false, width: 50 })).toBe(
    [
      "  ✓ NAT: is there",
      "  ✗ APIs: some of the interfaces of Google are",
      "    switched off",
      `    ${command}`,
      "  ? policies: could not be checked: \\u{1b}[2J no",
      "",
    ].join("\n"),
  );
});
