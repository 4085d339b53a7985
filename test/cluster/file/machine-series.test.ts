import { expect, test } from "@jest/globals";
import { machineSize } from "../../../src/cluster/file/machine-series.ts";

test.each([
  ["e2-medium", { cpus: 2, memoryGb: 4 }],
  ["n1-standard-4", { cpus: 4, memoryGb: 15 }],
  ["n2-highcpu-8", { cpus: 8, memoryGb: 8 }],
  ["c2d-highcpu-8", { cpus: 8, memoryGb: 16 }],
  ["n2-highmem-128", { cpus: 128, memoryGb: 864 }],
  ["c3-standard-8-lssd", { cpus: 8, memoryGb: 32 }],
  ["custom-6-23040", { cpus: 6, memoryGb: 22.5 }],
  ["n2-custom-2-32768-ext", { cpus: 2, memoryGb: 32 }],
  ["e2-custom-medium-6144", { cpus: 2, memoryGb: 6 }],
  ["c3-highcpu-192-metal", { cpus: 192 }],
  ["m1-ultramem-40", { cpus: 40 }],
  ["q9-standard-4", { cpus: 4 }],
  ["a2-highgpu-1g", {}],
])("the name %s tells %j", (name, size) => {
  expect(machineSize(name)).toEqual(size);
});
