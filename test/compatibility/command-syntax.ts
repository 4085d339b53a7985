import type { Command, Option } from "commander";

interface OptionSyntax {
  readonly takesValue: boolean;
  readonly mandatory: boolean;
  /** null: any value. */
  readonly choices: readonly string[] | null;
  readonly default: unknown;
}

/** The words that a command accepts. */
export interface CommandSyntax {
  readonly arguments: readonly {
    readonly required: boolean;
    readonly variadic: boolean;
    readonly choices: readonly string[] | null;
  }[];
  /** By long flag and by short flag. */
  readonly options: Readonly<Record<string, OptionSyntax>>;
}

/** Returns the syntax of a command and of its visible subcommands, by names such as `quorate local start`. */
export function commandSyntax(command: Command, name: string = command.name()): Record<string, CommandSyntax> {
  const own: CommandSyntax = {
    arguments: command.registeredArguments.map(({ required, variadic, argChoices }) => ({
      required,
      variadic,
      choices: argChoices ?? null,
    })),
    options: Object.fromEntries(
      command.options.flatMap((option) =>
        [option.long, option.short].flatMap((flag) => (flag === undefined ? [] : [[flag, optionSyntax(option)]])),
      ),
    ),
  };
  const visible = command.createHelp().visibleCommands(command);
  const below = command.commands.filter((each) => visible.includes(each));
  return Object.assign({ [name]: own }, ...below.map((each) => commandSyntax(each, `${name} ${each.name()}`)));
}

function optionSyntax({ required, mandatory, argChoices, defaultValue }: Option): OptionSyntax {
  return { takesValue: required, mandatory, choices: argChoices ?? null, default: defaultValue ?? null };
}

/** Lists the ways in which `now` refuses words that `then` accepted, or gives them another default. */
export function syntaxBreaks(then: CommandSyntax, now: CommandSyntax | undefined): string[] {
  if (now === undefined) return ["the command is gone"];
  const breaks: string[] = [];
  for (const [at, old] of then.arguments.entries()) {
    const last = now.arguments.at(-1);
    const argument = now.arguments[at] ?? (last?.variadic ? last : undefined);
    if (argument === undefined || (old.variadic && !argument.variadic) || isNarrower(old.choices, argument.choices))
      breaks.push(`argument ${at + 1} accepts less`);
  }
  for (const [at, { required }] of now.arguments.entries())
    if (required && !then.arguments[at]?.required) breaks.push(`argument ${at + 1} is now required`);
  for (const [flag, old] of Object.entries(then.options)) {
    const option = now.options[flag];
    if (option?.takesValue !== old.takesValue || isNarrower(old.choices, option.choices))
      breaks.push(`${flag} is gone or accepts less`);
    else if (old.default !== null && option.default !== old.default) breaks.push(`${flag} has another default`);
  }
  for (const [flag, { mandatory }] of Object.entries(now.options))
    if (mandatory && !then.options[flag]?.mandatory) breaks.push(`${flag} is now required`);
  return breaks;
}

function isNarrower(then: readonly string[] | null, now: readonly string[] | null): boolean {
  return now !== null && (then === null || then.some((choice) => !now.includes(choice)));
}
