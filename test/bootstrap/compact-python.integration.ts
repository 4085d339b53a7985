import { expect, test } from "@jest/globals";
import { compactPython } from "../../src/bootstrap/compact-python.ts";
import { instanceFile, instanceFiles } from "../../src/bootstrap/instance-files.ts";
import { ask } from "../kit/python.ts";

const compare = `
import ast
def meaning(text):
    tree = ast.parse(text)
    for node in ast.walk(tree):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            node.value.value = ""
    return ast.dump(tree), [getattr(node, "lineno", 0) for node in ast.walk(tree)]
def answer(name, written, shipped):
    return [name, meaning(written) == meaning(shipped)]`;

test("for Python, each module that instances get is the one that was written, line by line, but for docstrings", async () => {
  const names = instanceFiles().filter((name) => name.endsWith(".py"));
  const pairs = names.map((name) => [name, instanceFile(name), compactPython(instanceFile(name))]);
  expect(await ask(compare, pairs)).toEqual(names.map((name) => [name, true]));
});
