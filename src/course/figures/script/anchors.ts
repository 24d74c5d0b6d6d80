/** Finds a line in a script's trace, and the values that it had there. The tour and the script card share this. */
import { positionAfter, type ScriptRun } from './run-script.ts';

export interface Anchor {
  /** How many steps of the trace have run. */
  readonly position: number;
  /** The source line to highlight. */
  readonly line: number;
  /** The index of the latest command. */
  readonly command: number;
}

/** The point just after the command with this index, or undefined if there is no such command. */
export function locateCommand(run: ScriptRun, command: number): Anchor | undefined {
  const sent = run.trace.commands[command];
  return sent && { position: positionAfter(run, command), line: sent.line, command };
}

/**
 * The first run of a matching line: just after it if it sends a command, and otherwise just before it. Undefined if no
 * such line ran.
 */
export function locateLine(run: ScriptRun, isWanted: (line: number) => boolean): Anchor | undefined {
  const { steps, commands } = run.trace;
  const position = steps.findIndex(({ line }) => isWanted(line));
  const step = steps[position];
  const command = commands.findIndex(({ line }) => isWanted(line));
  return locateCommand(run, command) ?? (step && { position, line: step.line, command: step.sent - 1 });
}

/**
 * Returns a Lua variable at an anchor, as source text.
 * @throws {Error} if no variable of that name is in scope there
 */
export function readLocal({ trace }: ScriptRun, { position, line }: Anchor, name: string): string {
  const variable = trace.steps[position]?.locals.findLast((local) => local.name === name);
  if (!variable) throw new Error(`No Lua variable called “${name}” is in scope at line ${line} of the script.`);
  return variable.value;
}
