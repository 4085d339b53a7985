import { compiledFolder } from "../../../src/cli/launch/keep-compiled.ts";

const folder = compiledFolder(process.env);

/** Environment for programs that have a home of their own, and would compile everything anew each time. */
export const compileCache = folder === undefined ? {} : { NODE_COMPILE_CACHE: folder };
