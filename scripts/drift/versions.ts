import type { Drift } from './compare.ts';

/** Finds the lines that spell out the current BullMQ version, in prose or in a link. */
export function findVersionMentions(file: string, text: string, current: string, target: string): Drift[] {
  if (current === target) return [];
  return text
    .split('\n')
    .flatMap((line, index): Drift[] =>
      line.match(/\d+(?:\.\d+)+/g)?.includes(current)
        ? [{ kind: 'version', where: `${file}:${index + 1}`, change: `${current} → ${target}` }]
        : [],
    );
}
