import { setFlagsFromString } from "node:v8";

/**
 * Lets the space for new objects reach its working size in one step. Nearly all that a start creates stays in use, so collecting it
 * at every doubling takes a tenth of a plan's time. To be called before compiled code is read, which must match V8's flags.
 */
export function growYoungGeneration(): void {
  setFlagsFromString("--semi-space-growth-factor=16");
}
