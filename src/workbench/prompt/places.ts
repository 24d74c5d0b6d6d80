import type { Trace } from '#engine/lua/index.ts';

/** Jump targets: the next occurrence after the current position, wrapping round to the first. */
type Places<Name> = ReadonlyMap<Name, number>;

/** The position just before each executed line. */
export function placesOfLines(steps: Trace['steps'], position: number): Places<number> {
  const places = new Map<number, number>();
  for (const [at, { line }] of steps.entries()) add(places, line, at, position);
  return places;
}

/** The position just after a command on each key. */
export function placesOfKeys({ steps, commands }: Trace, position: number): Places<string> {
  const places = new Map<string, number>();
  let at = 0;
  for (const [index, { words }] of commands.entries()) {
    while (at < steps.length && steps[at]!.sent <= index) at += 1;
    for (const word of words.slice(1)) add(places, word, at, position);
  }
  return places;
}

function add<Name>(places: Map<Name, number>, name: Name, at: number, position: number): void {
  const known = places.get(name);
  if (known === undefined || (known <= position && at > position)) places.set(name, at);
}
