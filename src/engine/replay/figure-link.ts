import { toBytes, toText } from '#engine/redis/index.ts';
import { unwrapLink, wrapLink } from '#lib/link-envelope.ts';
import { expected, readArg } from './domain.ts';
import { escapeBytes, unescapeBytes } from './escape.ts';
import type { Action, Arg } from './action.ts';
import type { AnyScenario } from './scenario.ts';
import type { Decoded } from './replayable.ts';

/** A trailing `-` is an empty argument. */
const LEGACY = { versions: ['1'], trailingData: /^-*/ };

/** Encodes an action log as `3.add-2.pop._end`, or as the empty string if the log is empty. */
export function encodeLog(log: readonly Action[]): string {
  if (log.length === 0) return '';
  return wrapLink(log.map(({ name, args }) => [name, ...args.map(escape)].join('-')));
}

/** Decodes link text, skipping and reporting actions that the scenario no longer has. Never throws. */
export function decodeLog(scenario: AnyScenario, text: string): Decoded {
  if (text === '') return { log: [] };
  const link = unwrapLink(text, LEGACY);
  if ('problem' in link) return link;
  const steps = link.fields;
  const isKnown = (step: string): boolean => Object.hasOwn(scenario.actions, nameOf(step));
  const log: Action[] = [];
  for (const step of steps.filter(isKnown)) {
    const decoded = decodeAction(scenario, step);
    if ('problem' in decoded) return decoded;
    log.push(decoded);
  }
  const unknown = steps.find((step) => !isKnown(step));
  return unknown === undefined ? { log } : { log, problem: `this figure has no step “${nameOf(unknown)}”` };
}

function nameOf(step: string): string {
  return step.split('-', 1)[0]!;
}

function decodeAction(scenario: AnyScenario, step: string): Action | { problem: string } {
  const [name = '', ...texts] = step.split('-');
  const kind = scenario.actions[name]!;
  if (texts.length !== kind.params.length) return { problem: `“${name}” takes ${kind.params.length} values` };
  const args: Arg[] = [];
  for (const [index, domain] of kind.params.entries()) {
    const value = readArg(domain, toText(unescapeBytes(texts[index] ?? '')));
    if (value === undefined) return { problem: `“${name}” expects ${expected(domain)}` };
    args.push(value);
  }
  return { name, args };
}

function escape(arg: Arg): string {
  return escapeBytes(toBytes(String(arg)), /[^A-Za-z0-9]/g);
}
