import { oneOf } from '#engine/replay/index.ts';
import prebuiltRuns from 'virtual:lab-runs/cut-link';
import { labScenario } from '../shared/scenarios/lab-scenario.ts';
import {
  instantOf,
  lateAttempt,
  liveServer,
  lostJob,
  repeatedAttempt,
  writesOn,
  type CutState,
  type Instant,
} from './outcome.ts';
import {
  HEALTHY,
  KEYS,
  LINKS,
  losesWrites,
  simulation,
  type Ending,
  type Link,
  type Settings,
  type Summary,
} from './simulation.ts';
import { beatsOf, describe } from './story.ts';

export interface CutActions {
  cut: readonly [link: Link];
  end: readonly [ending: Ending];
  again: readonly [];
  /** Released links use these two, which stop the clock just before the outage ends. */
  toggle: readonly [link: Link];
  rewind: readonly [];
}

const flip = (cut: readonly Link[], link: Link): Link[] =>
  LINKS.filter((other) => cut.includes(other) !== (other === link));

export const hasEnded = ({ state }: { readonly state: CutState }): boolean => state.settings.ending !== undefined;

/** If the reader has not chosen a link, the outage cuts the replica's. */
const cutsOf = ({ setup, cut }: Settings): readonly Link[] => (setup === 'healthy' ? ['replica'] : cut);

function cutsAfterEnding(settings: Settings): readonly Link[] {
  if (!settings.ending) return cutsOf(settings);
  return losesWrites(settings) ? ['replica'] : [];
}

export function damageOf(state: CutState): Readonly<Record<'isLost' | 'isRepeated' | 'isLate', boolean>> {
  const end = instantOf(state);
  return {
    isLost: Boolean(lostJob(end)),
    isRepeated: Boolean(repeatedAttempt(end)),
    isLate: Boolean(lateAttempt(end)),
  };
}

export const cutLink = labScenario<Settings, Summary, CutActions>({
  id: 'cut-link',
  simulation,
  prebuiltRuns,
  watch: () => Object.values(KEYS),
  actions: {
    cut: { params: [oneOf(LINKS)], update: ({ cut }, link) => ({ cut: flip(cut, link), setup: 'cutting' }) },
    end: {
      params: [oneOf(['failover', 'reconnect'])],
      update: (settings, ending) => ({ cut: cutsOf(settings), ending }),
    },
    again: { params: [], update: () => HEALTHY },
    toggle: { params: [oneOf(LINKS)], update: (settings, link) => ({ cut: flip(cutsAfterEnding(settings), link) }) },
    rewind: { params: [], update: (settings) => ({ cut: cutsOf(settings) }) },
  },
  show({ state, send, prepare, moment }) {
    let previous: Instant | undefined;
    /** Brings the simulator, which stands for the live server, up to an instant. */
    function advanceTo(instant: Instant): void {
      const server = liveServer(instant);
      const writes = writesOn(server, instant);
      if (previous && liveServer(previous) !== server) {
        prepare('DEL', ...Object.values(KEYS));
        for (const { words } of writes) prepare(...words);
        send('ZRANGE', KEYS.delayed, 0, -1);
      } else {
        for (const { at, words } of writes) if (!previous || at > previous.now) send(...words);
      }
      previous = instant;
    }
    const end = instantOf(state);
    for (const { time, sentence, isBrief } of beatsOf(end)) {
      advanceTo(instantOf(state, time));
      moment({ state, time, sentence, ms: isBrief ? 1000 : 1450 });
    }
    advanceTo(end);
    send('ZRANGE', state.settings.ending ? KEYS.completed : KEYS.delayed, 0, -1);
    return { state, time: end.now, sentence: describe(end) };
  },
  goals: [
    {
      name: 'only-late',
      text: 'Cut the worker’s link, then reconnect.',
      needsReset: hasEnded,
      isReached({ state }) {
        const { isLost, isRepeated, isLate } = damageOf(state);
        return isLate && !isLost && !isRepeated;
      },
    },
    {
      name: 'only-lost',
      text: 'Cut two links and fail over to lose only `email`.',
      needsReset: hasEnded,
      isReached: ({ state }) => damageOf(state).isLost && !damageOf(state).isRepeated,
    },
    {
      name: 'only-repeated',
      text: 'Cut two links and fail over to repeat only `charge`.',
      needsReset: hasEnded,
      isReached: ({ state }) => damageOf(state).isRepeated && !damageOf(state).isLost,
    },
  ],
});
