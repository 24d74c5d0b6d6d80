import { pairs, quote, toText, type Reply } from '#engine/redis/index.ts';

/**
 * Prints a hash as `redis-cli -3` does, and a stream with one entry per line. redis-cli would use up to ten, which is
 * too many to read on a phone. Returns undefined for any other reply.
 */
export function formatCompactly([name = '']: readonly string[], reply: Reply): string | undefined {
  if (!Array.isArray(reply) || reply.length === 0) return undefined;
  if (/^hgetall$/i.test(name)) {
    return numbered(
      '#',
      pairs(reply).map(([field, value]) => `${quote(field)} => ${quote(value)}`),
    );
  }
  if (!/^x(?:rev)?range$/i.test(name)) return undefined;
  const entries = reply as [id: string, fields: string[]][];
  return numbered(
    ')',
    entries.map(([id, fields]) => [id, ...pairs(fields).map((pair) => pair.join('='))].join(' ')),
  );
}

function numbered(mark: string, lines: readonly string[]): string {
  const width = String(lines.length).length;
  return toText(lines.map((line, index) => `${String(index + 1).padStart(width)}${mark} ${line}`).join('\n'));
}
