import { toText } from '#engine/redis/index.ts';
import {
  clockAction,
  commandAction,
  encodeSession,
  MAX_LINK,
  noteAction,
  shareSession,
  unescapeBytes,
  type Action,
  type Decoded,
} from '#engine/replay/index.ts';
import { unwrapLink } from '#lib/link-envelope.ts';
import { MAX_TIME } from './text.ts';

const MAX_STEPS = 2_000;

const STEP = /^(?:[A-Za-z0-9:*,+-]|_[0-9a-f]{2})*$/;

const LEGACY = { versions: ['1'], trailingData: /^[:*,+-]*/ };

const TRAILING_COMMA_NOTE =
  'This link ends with a comma, which was read as part of the last command. If it does not belong there, remove it from the link.';

/** Encodes the part of a session that may be shared, or returns undefined if it would exceed {@link MAX_LINK}. */
export function linkOf(typed: readonly Action[]): string | undefined {
  const log = shareSession(typed);
  // Check a lower bound first, to avoid encoding a huge log.
  let length = 0;
  for (const { args } of log) {
    for (const arg of args) length += String(arg).length + 1;
    if (length > MAX_LINK) return undefined;
  }
  const link = encodeSession(log);
  return link.length <= MAX_LINK ? link : undefined;
}

/** Decodes link text, refusing a session of more than `maxSteps` steps. Never throws. */
export function decodeSession(text: string, maxSteps = MAX_STEPS): Decoded {
  const link = unwrapLink(text, LEGACY);
  if ('problem' in link) return link;
  const steps = link.fields;
  if (steps.length > maxSteps) return { problem: `it has more than ${maxSteps} steps` };
  const log: Action[] = [];
  for (const step of steps) {
    const action = decodeStep(step);
    if (!action) return { problem: `the step “${step.slice(0, 40)}” is neither a command nor a time` };
    log.push(action);
  }
  // Version 1 cannot tell a comma in the data from one in the surrounding sentence.
  if (link.version === '1' && log.at(-1)?.name === 'run' && steps.at(-1)?.endsWith(','))
    log.push(noteAction(TRAILING_COMMA_NOTE));
  return { log };
}

function decodeStep(step: string): Action | undefined {
  if (step.startsWith('@')) {
    // Punctuation after a time is never data.
    const ms = Number(/^@(\d+)\W*$/.exec(step)?.[1]);
    return ms <= MAX_TIME ? clockAction(ms) : undefined;
  }
  const text = step.replace(/^!/, '');
  if (!STEP.test(text)) return undefined;
  return step.startsWith('!')
    ? noteAction(toText(unescapeBytes(text)))
    : commandAction(text.split('+').map(unescapeBytes));
}
