import type { Problem } from "../../cluster/problem.ts";
import type { Screen } from "../screen.ts";
import type { Dialogue } from "./dialogue.ts";
import type { Answers, Question } from "./init-questions.ts";
import type { Surroundings } from "./surroundings.ts";

interface Checked {
  /** The valid ones. */
  readonly answers: Answers;
  /** What is wrong with the others, and what is missing. */
  readonly problems: readonly Problem[];
}

/** Checks the answers of the command line. `yes` takes the proposal where there is none; `asking`: somebody can be asked. */
export async function checkAnswers(
  questions: readonly Question[],
  given: Answers,
  { yes, asking }: { readonly yes: boolean; readonly asking: boolean },
  around: Surroundings,
): Promise<Checked> {
  let answers: Answers = {};
  const problems: Problem[] = [];
  for (const question of questions) {
    const answer = given[question.key] ?? (yes ? await question.proposal?.(answers, around) : undefined);
    const problem =
      answer === undefined ? missing(question, asking, yes) : await question.problem(answer, answers, around);
    if (problem !== undefined) problems.push({ ...problem, message: `${question.flag}: ${problem.message}` });
    else if (answer !== undefined) answers = { ...answers, [question.key]: answer };
  }
  return { answers, problems };
}

function missing({ flag, what, proposal }: Question, asking: boolean, yes: boolean): Problem | undefined {
  if (asking) return undefined;
  const useDefault = proposal !== undefined && !yes ? ", add --yes for the default" : "";
  const remedy = `Use ${flag}${useDefault}, or run quorate init on a terminal${yes ? " without --yes" : ""}`;
  return { code: "Q075", message: `Missing ${what}`, remedy };
}

/** Asks for each answer that is missing until it is valid; undefined when the input ends. */
export async function askQuestions(
  questions: readonly Question[],
  given: Answers,
  around: Surroundings,
  openDialogue: () => Dialogue,
  screen: Screen,
): Promise<Answers | undefined> {
  const dialogue = openDialogue();
  try {
    let answers = given;
    for (const question of questions) {
      if (answers[question.key] !== undefined) continue;
      const answer = await askOne(question, answers, around, dialogue, screen);
      if (answer === undefined) return undefined;
      answers = { ...answers, [question.key]: answer };
    }
    return answers;
  } finally {
    dialogue.close();
  }
}

async function askOne(
  question: Question,
  answers: Answers,
  around: Surroundings,
  dialogue: Dialogue,
  screen: Screen,
): Promise<string | undefined> {
  const proposal = await question.proposal?.(answers, around);
  for (;;) {
    const typed = await dialogue.ask(`${question.prompt}${proposal === undefined ? "" : ` [${proposal}]`}: `);
    if (typed === undefined) return undefined;
    const answer = typed === "" ? (proposal ?? "") : typed;
    const problem = await question.problem(answer, answers, around);
    if (problem === undefined) return answer;
    screen.tell(`  ${problem.message}. ${problem.remedy}.\n`);
  }
}
