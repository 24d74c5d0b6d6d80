import { toBytes, toText } from '#engine/redis/index.ts';
import { unwrapLink, wrapLink } from '#lib/link-envelope.ts';
import { expected, readArg } from './domain.ts';
import { escapeBytes, unescapeBytes } from './escape.ts';
import type { Action, Arg, Pause } from './action.ts';
import type { AnyScenario } from './scenario.ts';
import type { Decoded } from './replayable.ts';

/** A trailing `-` is an empty argument. */
const LEGACY = { versions: ['1'], trailingData: /^-*/ };

/** The field that follows an interrupted action: `_pause-MOMENT` or `_pause-MOMENT-TIME`. */
const PAUSE = '_pause';
/** The time's decimal point is escaped, because a dot would end the field. */
const PAUSE_FIELD = /^_pause-(\d{1,16})(?:-(\d{1,16}(?:_2e\d{1,16})?))?$/;

/** The first field of a link that replays on a figure's current opening, where older links replay on an earlier one. */
const NEW_OPENING = '_new';

/** Encodes an action log as `3.add-2.busy._pause-4.pop._end`, or as the empty string if the log is empty. */
export function encodeLog(log: readonly Action[], hasNewOpening = false): string {
  if (log.length === 0) return '';
  return wrapLink([...(hasNewOpening ? [NEW_OPENING] : []), ...log.flatMap(encodeAction)]);
}

function encodeAction({ name, args, pause }: Action): string[] {
  const step = [name, ...args.map(escape)].join('-');
  return pause ? [step, [PAUSE, ...[pause.moment, pause.time ?? []].flat().map(escape)].join('-')] : [step];
}

/** Decodes link text, skipping and reporting actions that the scenario no longer has. Never throws. */
export function decodeLog(scenario: AnyScenario, text: string): Decoded {
  if (text === '') return { log: [] };
  const link = unwrapLink(text, LEGACY);
  if ('problem' in link) return link;
  const steps = link.fields[0] === NEW_OPENING ? link.fields.slice(1) : link.fields;
  const isKnown = (step: string): boolean => Object.hasOwn(scenario.actions, nameOf(step));
  const log: Action[] = [];
  for (const [index, step] of steps.entries()) {
    if (!isKnown(step)) continue;
    const decoded = decodeAction(scenario, step);
    if ('problem' in decoded) return decoded;
    const next = steps[index + 1] ?? '';
    const pause = nameOf(next) === PAUSE ? decodePause(next) : undefined;
    if (pause && 'problem' in pause) return pause;
    log.push(pause ? { ...decoded, pause } : decoded);
  }
  const unknown = steps.find(
    (step, index) => !isKnown(step) && !(nameOf(step) === PAUSE && isKnown(steps[index - 1] ?? '')),
  );
  return unknown === undefined ? { log } : { log, problem: `this figure has no step “${nameOf(unknown)}”` };
}

/** Whether link text was written before its figure's opening changed, if that ever happened. */
export function isFromEarlierOpening(text: string): boolean {
  const link = unwrapLink(text, LEGACY);
  return 'fields' in link && link.fields.length > 0 && link.fields[0] !== NEW_OPENING;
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

function decodePause(field: string): Pause | { problem: string } {
  const [, moment, time] = PAUSE_FIELD.exec(field) ?? [];
  if (moment === undefined) return { problem: 'a pause takes a whole number, and optionally a time' };
  return { moment: Number(moment), ...(time && { time: Number(unescapeBytes(time)) }) };
}

function escape(arg: Arg): string {
  return escapeBytes(toBytes(String(arg)), /[^A-Za-z0-9]/g);
}
