import { ErrorReply, formatReply, toText, type Reply } from '#engine/redis/index.ts';
import { code, count } from '#lib/words.ts';
import type { ScriptRun } from './run-script.ts';
import type { SourceLine } from './source-lines.ts';

/** The debugger's status sentence. The command line under the figure has the arguments and the reply. */
export function describeStep({ trace }: ScriptRun, position: number, lines: readonly SourceLine[]): string {
  const { steps, commands, reply } = trace;
  const step = steps[position];
  if (!step) return `The script sent ${count(commands.length, 'command')} and ${describeResult(reply)}.`;
  const { file, number } = lines[step.line - 1]!.place!;
  const paused = `Paused before line ${number} of ${code(file.replace('includes/', ''))}.`;
  if (step.sent === (steps[position - 1]?.sent ?? 0)) return `${paused} Forward runs one line.`;
  return `The script just sent ${code(commands[step.sent - 1]!.words[0]!)}. ${paused}`;
}

function describeResult(reply: Reply): string {
  if (reply instanceof ErrorReply) return `failed with ${code(reply.message.split(' ')[0]!)}`;
  if (!Array.isArray(reply))
    return `returned ${code(typeof reply === 'number' ? String(reply) : toText(formatReply(reply)))}`;
  // A claimed job comes back as its hash followed by its id.
  return Array.isArray(reply[0])
    ? `returned the job ${code(String(reply[1]))}`
    : `returned ${code(`[${reply.join(', ')}]`)}`;
}
