import { test } from "@jest/globals";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { describeLife } from "./life.ts";

if (canMakeNamespaces) describeLife("namespaces", 3);
else {
  test.todo("the life of a real control plane is skipped: namespaces need root on Linux");
  describeLife("simulation", 3);
}
