import { describe, expect, test } from "@jest/globals";
import { ask } from "../kit/python.ts";

/** Processes that give themselves a name, as one in any pod can. No other program has `name`. */
const processes = `
import os, secrets, subprocess
from quorate.program import end, is_running
name = secrets.token_hex(7)
def start(name):
    script = 'printf %s "$0" >/proc/$$/comm; echo; read line'
    child = subprocess.Popen(["sh", "-c", script, name], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    child.stdout.readline()
    return child
`;

(process.platform === "linux" ? describe : describe.skip)("ending a program by its name", () => {
  test("works beside a process whose name is no text", async () => {
    const program = `${processes}
def answer():
    other, child = start(bytes([255])), start(name)
    found = is_running(name)
    end(name, 0)
    other.communicate(b"\\n")
    return {"found": found, "ended": child.wait() < 0, "otherSpared": other.returncode == 0}`;
    expect(await ask(program, [[]])).toEqual([{ found: true, ended: true, otherSpared: true }]);
  });

  test("does not fail when it ends by itself just before the signal", async () => {
    const program = `${processes}
def answer():
    child = start(name)
    sys.addaudithook(lambda event, _: event == "os.kill" and child.communicate(b"\\n"))
    end(name)
    return child.returncode`;
    expect(await ask(program, [[]])).toEqual([0]);
  });
});
