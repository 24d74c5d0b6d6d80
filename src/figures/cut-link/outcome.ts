import type { LabState } from '../shared/scenarios/lab-scenario.ts';
import { KEYS, losesWrites, OUTAGE, type Link, type Settings, type Summary } from './simulation.ts';

export type CutState = LabState<Settings, Summary>;
export type Server = 'primary' | 'replica';

/** The server that the producer and the worker use. */
export const liveServer = ({ settings }: CutState): Server => (settings.ending === 'failover' ? 'replica' : 'primary');

/** The links that are still cut. Clients reconnect after either ending. */
export function cutLinks(settings: Settings): readonly Link[] {
  if (!settings.ending) return settings.cut;
  return losesWrites(settings) ? ['replica'] : [];
}

/** The writes that have reached a server. */
export function writesOn(server: Server, { settings, run }: CutState): Summary['writes'] {
  if (server === 'primary') return run.writes.filter(({ at }) => settings.ending !== 'failover' || at < OUTAGE.to);
  const hasGap = cutLinks(settings).includes('replica');
  return run.writes.filter(({ at }) => !hasGap || at < OUTAGE.from || at > OUTAGE.to);
}

/** The state of a job on a server, or undefined if the server never received it. */
export function stateOn(server: Server, state: CutState, id: string): keyof typeof KEYS | undefined {
  const last = writesOn(server, state).findLast(({ words }) => words.includes(id));
  return last && (last.words[1] === KEYS.completed ? 'completed' : 'delayed');
}

export function lostJob(state: CutState): string | undefined {
  return state.run.added.find((id) => !stateOn(liveServer(state), state, id));
}

export function repeatedAttempt({ run: { attempts } }: CutState): Summary['attempts'][number] | undefined {
  return attempts.find(({ id }, index) => attempts.slice(0, index).some((earlier) => earlier.id === id));
}
