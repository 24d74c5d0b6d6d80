/** Describes what a link led to, leaving out whatever BullMQ is free to change without a reader noticing. */
import { sentBefore } from '#course/figures/script/run-script.ts';
import type { ScriptState } from '#course/figures/script/scenario.ts';
import { fingerprint, listMembers } from './keys.ts';
import type { Opened } from './open-link.ts';
import type { Outcome } from './releases.ts';

/** A script's inputs, and where it has got to. */
function describePlace({ values, stop, run, position }: ScriptState): string {
  const { steps, commands } = run.trace;
  const last = commands[sentBefore(run, position) - 1]?.words.slice(0, 2).join(' ');
  const moment = position === steps.length ? 'at the end' : last ? `after ${last}` : 'before any command';
  return `${stop === undefined ? 'debugger' : `stop ${stop}`} with inputs [${Object.values(values).join(', ')}], ${moment}`;
}

export function outcomeOf({ script, runsBullmq, keys }: Opened): Outcome {
  if (script) return { place: describePlace(script), jobs: listMembers(keys) };
  return runsBullmq ? { jobs: listMembers(keys) } : { digest: fingerprint(keys) };
}
