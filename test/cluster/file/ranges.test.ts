import { describe, expect, test } from "@jest/globals";
import { isOpen } from "../../../src/cluster/file/endpoint/access.ts";
import { internetShare, newRanges } from "../../../src/cluster/file/ranges.ts";

const halves = ["0.0.0.0/1", "128.0.0.0/1"];

describe("ranges are open to the internet by what they cover together, not by how they are written (R18)", () => {
  test.each<[string, string[], boolean]>([
    ["everything", ["0.0.0.0/0"], true],
    ["everything in two halves", halves, true],
    ["half of it, beside an office", ["203.0.113.0/24", "0.0.0.0/1"], true],
    ["many short prefixes", ["16.0.0.0/6", "32.0.0.0/8"], true],
    ["the range of a large company", ["17.0.0.0/8"], false],
    ["every private range, which nobody on the internet has", ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"], false],
    ["an office", ["203.0.113.0/24"], false],
  ])("%s", (_, ranges, open) => expect(isOpen(ranges)).toBe(open));

  test("a range that is written twice counts once", () => {
    expect(internetShare([...halves, "0.0.0.0/0"])).toBe(1);
    expect(internetShare(["203.0.113.0/24", "203.0.113.0/25"])).toBe(internetShare(["203.0.113.0/24"]));
  });
});

test("a range is new if the old ones together do not cover it", () => {
  expect(newRanges(["203.0.113.0/24"], ["203.0.113.0/25", "203.0.113.128/25"])).toEqual([]);
  expect(newRanges(["203.0.113.0/24", "198.51.100.7/32"], ["203.0.113.0/25"])).toEqual([
    "203.0.113.0/24",
    "198.51.100.7/32",
  ]);
  expect(newRanges(["0.0.0.0/0"], halves)).toEqual([]);
});
