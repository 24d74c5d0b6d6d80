/** One playback speed for the whole site, remembered between visits. */
import { withBase } from '#lib/base-path.ts';
import { read, write } from '#progress/storage.ts';
import { useSyncExternalStore } from 'react';

/** In the order that the button cycles through them. */
const SPEEDS = [1, 2, 0.5];
const KEY = withBase('/playback-speed').slice(1);
const CHANGED = 'playback-speed';

/** Used when storage is blocked or full. */
let unsaved: number | undefined;

function getSpeed(): number {
  const speed = unsaved ?? Number(read(KEY));
  return SPEEDS.includes(speed) ? speed : 1;
}

function subscribe(notify: () => void): () => void {
  const listeners = new AbortController();
  for (const event of [CHANGED, 'storage']) addEventListener(event, notify, { signal: listeners.signal });
  return () => listeners.abort();
}

export function useSpeed(): number {
  return useSyncExternalStore(subscribe, getSpeed, () => 1);
}

export function cycleSpeed(): void {
  const next = SPEEDS[(SPEEDS.indexOf(getSpeed()) + 1) % SPEEDS.length]!;
  unsaved = write(KEY, String(next)) ? undefined : next;
  dispatchEvent(new Event(CHANGED));
}
