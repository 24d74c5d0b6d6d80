/** Finds job counts and jobs among a log's other lines. */
import { isReply, parseCommand } from './commands/command.ts';
import { isLiveState } from './fields.ts';
import { hasReadableLabel } from './formats/literal.ts';

const OPTIONS = /\bopts[\\"']*: *["']?[{[]/;
const WAITING = /\bwait(?:ing)?[\\"']*: *["']?\d/i;
/** Distinguishes job counts from a connection pool's `{ idle: 5, waiting: 0 }` or a delay such as `{ wait: 500 }`. */
const QUEUE_HINT = /^(?!.*\bidle).*\bactive|\b(?:delayed|prioritized|paused|completed|failed|queue)|^\{\W*waiting/i;
/** The text before an object, unless an open bracket, a quote or a cell separator makes it part of something larger. */
const LABEL = /^(?:[^{[("]|\[[^{\]]*\]|\([^{)]*\)|"[^{"]*"){0,300}(?=\{)(?<![,;|│\t] *|'|":)/;
/** A table row that holds an object: it starts with a score, an id or one of a job's fields. */
const ROW = /^\d+(?: +\{|\t| {2,}\w)|^[\s|]*(?:(?:data|opts|progress|returnvalue)[\s:=|]*\{|failedReason|stacktrace)/i;

const hasJobCounts = (object: string): boolean => WAITING.test(object) && QUEUE_HINT.test(object);

/** Whether an unindented line opens an object that has queue data, on that line or the indented ones below it. */
export function opensQueueData(lines: readonly string[], at: number): boolean {
  const start = lines[at]!.indexOf('{');
  if (start === -1 || /^\s/.test(lines[at]!)) return false;
  let text = lines[at]!.slice(start);
  for (let next = at + 1; /^\s/.test(lines[next] ?? ''); next += 1) text += lines[next];
  return OPTIONS.test(text) || hasJobCounts(text);
}

/** Whether an indented line opens counts that aren't truncated or nested. The lookahead is capped to avoid quadratic time. */
export function opensIndentedCounts(lines: readonly string[], at: number): boolean {
  if (!/^\s.*(?:\}|[{,]\s*$)/.test(lines[at]!) || /[,{[]\s*$/.test(lines[at - 1]!)) return false;
  const [object = ''] = /\{[^}]*/.exec(lines.slice(at, at + 10).join('')) ?? [];
  return hasJobCounts(object) && hasReadableLabel(lines[at]!);
}

/** Whether a line ends in an opening brace or in an object with queue data, and is not a table row. */
export function isLoggedObject(line: string): boolean {
  const last = line.trimEnd().at(-1);
  const endsInQueueData = last === '}' && opensQueueData([line], 0) && LABEL.test(line);
  return (last === '{' || endsInQueueData) && !ROW.test(line);
}

/** Whether a line is a table header with both `waiting` and `active`. */
export const isCountsHeader = (line: string): boolean =>
  /^[^{[]*active/i.test(line) && line.split(/[,;|│┃\t"*]| {2}/).filter((cell) => isLiveState(cell.trim())).length > 1;

/** Drops the labels that would hide queue data from the literal parser. Returns the replacement lines by line index. */
export function dropLabels(lines: readonly string[]): ReadonlyMap<number, readonly string[]> {
  const found = new Map<number, readonly string[]>();
  for (const [at, line] of lines.entries()) {
    if (!opensQueueData(lines, at) || hasReadableLabel(line) || ROW.test(line)) continue;
    if (LABEL.test(line) && !isReply(line) && !parseCommand(line)) found.set(at, [line.replace(LABEL, '')]);
  }
  return found;
}
