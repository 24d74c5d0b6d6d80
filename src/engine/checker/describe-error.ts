import { inspect } from 'node-inspect-extracted';
import { lineInStack } from '#engine/runtime/execution.ts';
import type { Actor, Call } from './actor.ts';
import { Failure } from './failure.ts';
import { suggestCommand } from './suggest-command.ts';

const MAX_LENGTH = 300;
const SCRIPT_PLACE = / script: [\da-f]{40}.*$/;

/** Shortens the reader's text for a sentence. A backtick would end the code span around it. */
export function clip(text: string, length = MAX_LENGTH): string {
  return (text.length > length ? `${text.slice(0, length)}…` : text).replaceAll('`', "'");
}

/** A value as `console.log` would show it, on one line. */
export const describeValue = (value: unknown): string => clip(inspect(value, { breakLength: Infinity, depth: 1 }), 80);

/** Quotes an error's message, and suggests a command if the reader seems to have misspelt one. */
export function quoteError(message: string, { process }: Actor): string {
  return [`\`${clip(message)}\``, suggestCommand(message, process.machine.file.source)].filter(Boolean).join('. ');
}

/** Explains an error that a call threw. */
export function describeError({ name, actor }: Call, error: unknown): Failure {
  if (!(error instanceof Error)) return new Failure(`\`${name}()\` threw \`${describeValue(error)}\`.`);
  const message = String(error.message).replace(SCRIPT_PLACE, '');
  if (/Script stopped/.test(message))
    return new Failure(`The Lua script in \`${name}()\` never ends.`, { explanation: 'Look for an endless loop.' });
  if (/user_script/.test(error.message))
    return new Failure(`The Lua script in \`${name}()\` failed.`, {
      explanation: `Redis said: ${quoteError(message, actor)}`,
    });
  if (error.name === 'ReplyError')
    return new Failure(`Redis refused a command from \`${name}()\`.`, {
      explanation: `It said: ${quoteError(message, actor)}`,
    });
  return new Failure(`\`${name}()\` threw an error.`, {
    explanation: quoteError(`${String(error.name)}: ${message}`, actor),
    line: lineInStack(error) ?? actor.process.meter.line,
  });
}
