import { oneOf } from '#replay/index.ts';
import prebuiltRuns from 'virtual:lab-runs/cut-link';
import { labScenario } from '../shared/scenarios/lab-scenario.ts';
import { cutLinks, liveServer, lostJob, repeatedAttempt, writesOn, type CutState } from './outcome.ts';
import { KEYS, LINKS, simulation, type Ending, type Link, type Settings, type Summary } from './simulation.ts';

export interface CutActions {
  toggle: readonly [link: Link];
  end: readonly [ending: Ending];
  rewind: readonly [];
}

function describeOutage({ run, settings }: CutState): string {
  const worker = run.attempts.length > 0 ? 'The worker ran `charge`' : 'The worker can’t take `charge`';
  const producer = run.added.includes('email') ? 'added' : 'is waiting to add';
  const replica = settings.cut.includes('replica') ? 'was already cut off' : 'is up to date';
  return `${worker}, and the producer ${producer} \`email\`. The replica ${replica}.`;
}

function describeEnding(state: CutState): string {
  const lost = lostJob(state);
  const repeated = repeatedAttempt(state);
  const damage = [repeated && `\`${repeated.id}\` ran twice`, lost && `\`${lost}\` was lost`].filter(Boolean);
  if (damage.length > 0) return `The replica took over with old data, so ${damage.join(' and ')}.`;
  const cause = state.settings.ending === 'failover' ? 'The replica had every write' : 'All the links are up';
  const late = state.run.attempts.find(({ secondsLate }) => secondsLate > 0);
  return `${cause}. Each job ran once${late ? `, but \`${late.id}\` was ${late.secondsLate} s late` : ''}.`;
}

export const cutLink = labScenario<Settings, Summary, CutActions>({
  id: 'cut-link',
  simulation,
  prebuiltRuns,
  watch: () => Object.values(KEYS),
  actions: {
    toggle: {
      params: [oneOf(LINKS)],
      // Dropping the ending rewinds to the outage.
      update: (settings, link) => ({
        cut: LINKS.filter((other) => cutLinks(settings).includes(other) !== (other === link)),
      }),
    },
    rewind: { params: [], update: ({ cut }) => ({ cut }) },
    end: { params: [oneOf(['failover', 'reconnect'])], update: ({ cut }, ending) => ({ cut, ending }) },
  },
  show({ state, send }) {
    for (const { words } of writesOn(liveServer(state), state)) send(...words);
    send('ZRANGE', state.settings.ending ? KEYS.completed : KEYS.delayed, 0, -1);
    return state.settings.ending ? describeEnding(state) : describeOutage(state);
  },
  goals: [
    {
      name: 'only-late',
      text: 'Make `charge` run late without losing a job.',
      isReached: ({ state }) =>
        !lostJob(state) && !repeatedAttempt(state) && state.run.attempts.some(({ secondsLate }) => secondsLate > 0),
    },
    {
      name: 'only-lost',
      text: 'Lose `email`, but run `charge` only once.',
      isReached: ({ state }) => lostJob(state) !== undefined && !repeatedAttempt(state),
    },
    {
      name: 'only-repeated',
      text: 'Run `charge` twice without losing `email`.',
      isReached: ({ state }) => repeatedAttempt(state) !== undefined && !lostJob(state),
    },
  ],
});
