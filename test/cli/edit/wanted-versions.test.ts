import { expect, test } from "@jest/globals";
import { wantedVersions } from "../../../src/cli/edit/wanted-versions.ts";
import { fileVersions } from "../../../src/cluster/releases/next-versions.ts";
import { specWith } from "../../change/upgrade/versions-fixture.ts";

function wanted(present: string, words: string, nodes?: string) {
  const argument = words.split(" ").find((word) => /^\w/.test(word));
  const options = { etcd: words.includes("--etcd"), commit: words.includes("--commit") };
  return wantedVersions(fileVersions(specWith(present)), argument, options, nodes);
}

test.each([
  ["1.36.3", "", "1.36.8"],
  ["1.36.3", "v1.37", "1.37.3/1.36.3"],
  ["1.36.3", "1.37.1 --commit", "1.37.1"],
  ["1.37.1/1.36.3", "", "1.37.1/1.36.3"],
  ["1.37.1/1.36.3", "--commit", "1.37.1"],
  ["1.37.1/1.36.3", "1.36", "1.36.3"],
  ["1.36.3", "3.7 --etcd", "1.36.3 etcd 3.7.5"],
])("for a file with %s, `quorate upgrade %s` writes %s", (present, words, expected) => {
  expect(wanted(present, words)).toEqual(fileVersions(specWith(expected)));
});

test.each([
  ["1.36.95", "1.37", "1.37.3/1.36.3"],
  ["1.37.3", "1.36", "1.36.3"],
  ["1.36.3", "1.36", "1.36.8"],
  ["1.37.3/1.36.5", "1.37.4", "1.37.4/1.36.5"],
])("while the nodes run 1.36.3, a file with %s and `quorate upgrade %s` give %s", (present, words, expected) => {
  expect(wanted(present, words, "1.36.3")).toEqual(fileVersions(specWith(expected)));
});

test.each([
  ["1.37 --etcd", /"1\.37\\" is not a supported version of etcd/],
  ["1.37.x", /such as 1\.37 or 1\.37\.3/],
  ["1.38", /1\.38 is not supported/],
  ["3.7.5", /add --etcd/],
  ["--etcd", /is missing/],
  ["latest", /of the form x\.y\.z/],
])("`quorate upgrade %s` is refused", (words, text) => {
  expect(JSON.stringify(wanted("1.36.3", words))).toMatch(text);
});
