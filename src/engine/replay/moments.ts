import type { Simulator } from '#engine/redis/index.ts';
import type { Exchange, Moment } from './frame.ts';
import { KeyView } from './key-view.ts';
import type { MomentSpec } from './scenario.ts';

/** In ms: time to see something move, and more for each word of a new sentence. */
const MOVE_MS = 600;
const WORD_MS = 110;

/** Turns what an action reports into a frame. @param previous the action's previous moment, if any */
export function captureMoment<State>(
  { state, sentence, time, ms, skipped, lock }: MomentSpec<State>,
  world: { readonly redis: Simulator; readonly watched: readonly string[]; readonly exchanges: readonly Exchange[] },
  previous: Moment<State> | undefined,
): Moment<State> {
  const words = sentence === undefined || sentence === previous?.sentence ? 0 : sentence.split(' ').length;
  return {
    state,
    sentence: sentence ?? previous?.sentence ?? '',
    time: time ?? previous?.time,
    keys: KeyView.of(world.redis, world.watched, previous?.keys),
    exchanges: [...world.exchanges],
    ms: ms ?? MOVE_MS + WORD_MS * words,
    skipped,
    lock,
  };
}
