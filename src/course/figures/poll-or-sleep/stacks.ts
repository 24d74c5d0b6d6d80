/** Commands that are drawn as one column of dots. */
export interface Stack {
  readonly x: number;
  /** When the first of them was sent. */
  readonly at: number;
  count: number;
}

/** Groups commands that would overlap. @param spacing the least distance between stacks, in px */
export function stackCommands(sentAt: readonly number[], x: (ms: number) => number, spacing: number): Stack[] {
  const stacks: Stack[] = [];
  for (const at of sentAt) {
    const last = stacks.at(-1);
    if (last && x(at) - last.x < spacing) last.count += 1;
    else stacks.push({ x: x(at), at, count: 1 });
  }
  return stacks;
}
