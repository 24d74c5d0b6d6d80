import { toBytes } from '#engine/redis/index.ts';
import { MAX_DEPTH, type Reading, type Value } from '../value.ts';

/** Parses RESP as telnet and netcat show it: `*2`, `$2`, `17`, `:1`. */
export function parseResp(lines: readonly string[], at: number, end: number): Reading | undefined {
  const isEmpty = lines[at] === '*0';
  if (!isEmpty && !(/^\*\d+$/.test(lines[at]!) && /^[*$:]-?\d+$/.test(lines[at + 1] ?? ''))) return undefined;
  const [value, next] = valueAt(lines, at, end, 0);
  return { values: [value], end: next };
}

function valueAt(lines: readonly string[], line: number, end: number, depth: number): [value: Value, next: number] {
  const text = lines[line]!;
  const rest = text.slice(1);
  let next = line + 1;
  if (text.startsWith('*') && depth < MAX_DEPTH) {
    const items: Value[] = [];
    while (items.length < Number(rest) && next < end) {
      const [item, behind] = valueAt(lines, next, end, depth + 1);
      items.push(item);
      next = behind;
    }
    return [{ kind: 'list', items, line }, next];
  }
  if (!text.startsWith('$')) return [{ kind: 'bare', bytes: toBytes(rest), line }, next];
  if (rest === '-1' || next === end) return [{ kind: 'nil', bytes: '', line }, next];
  return [{ kind: 'text', bytes: toBytes(lines[next]!), line }, next + 1];
}
