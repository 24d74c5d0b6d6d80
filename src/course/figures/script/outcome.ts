import { loadScripts } from '#engine/queue/index.ts';
import { toText } from '#engine/redis/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import { firstValues, watchedKeys } from './walkthrough.ts';
import { loadWalkthrough, type WalkthroughName } from './walkthroughs/index.ts';
import { runScript } from './run-script.ts';
import { snapshotsOf } from './tour/build-tour.ts';

/** A key before and after the script. */
export interface Change {
  readonly key: string;
  readonly before: readonly Held[];
  readonly after: readonly Held[];
}

/** A member with its score, an element of a list, or a whole string. */
export interface Held {
  readonly text: string;
  readonly score?: number;
  /** Whether the script added, removed or rescored it. */
  readonly isChanged?: boolean;
}

/** Runs a walkthrough and compares its watched keys, omitting those that stay empty. */
export async function outcomeOf(
  name: WalkthroughName,
): Promise<{ readonly file: string; readonly changes: readonly Change[] }> {
  const walkthrough = await loadWalkthrough(name);
  const run = runScript(walkthrough, await loadScripts(...walkthrough.scripts), firstValues(walkthrough));
  const keys = watchedKeys(walkthrough).slice(0, walkthrough.watch.length);
  const snapshots = snapshotsOf(run, keys);
  const changes = keys.map((key) => {
    const [before, after] = [heldIn(snapshots[0]!, key), heldIn(snapshots.at(-1)!, key)];
    return { key, before: markChanges(before, after), after: markChanges(after, before) };
  });
  return {
    file: walkthrough.file,
    changes: changes.filter((change) => change.before.length + change.after.length > 0),
  };
}

function markChanges(side: readonly Held[], other: readonly Held[]): readonly Held[] {
  return side.map((held) => ({
    ...held,
    isChanged: !other.some(({ text, score }) => text === held.text && score === held.score),
  }));
}

function heldIn(keys: KeyView, key: string): readonly Held[] {
  const text = keys.string(key);
  if (text !== undefined) return [{ text: toText(text) }];
  return [
    ...keys.sortedSet(key).map(({ member, score }) => ({ text: toText(member), score })),
    ...[...keys.list(key), ...keys.set(key)].map((element) => ({ text: toText(element) })),
  ];
}
