import type { LabState } from '../shared/scenarios/lab-scenario.ts';
import {
  DURATION,
  KEYS,
  losesWrites,
  OUTAGE,
  type Attempt,
  type Link,
  type Settings,
  type Summary,
} from './simulation.ts';

export type CutState = LabState<Settings, Summary>;
export type Server = 'primary' | 'replica';

/** A run as far as `now`, in ms. In a failover, the primary crashes at `OUTAGE.to` and the replica takes over just after. */
export interface Instant extends CutState {
  readonly now: number;
}

/** @param time defaults to where these settings stop the clock */
export function instantOf(state: CutState, time?: number): Instant {
  const { setup, ending } = state.settings;
  const now = time ?? (setup ? OUTAGE.from : ending ? DURATION : OUTAGE.to - 1);
  const soFar = <T extends { readonly at: number }>(events: readonly T[]): T[] => events.filter(({ at }) => at <= now);
  const { writes, added, attempts } = state.run;
  return { ...state, now, run: { writes: soFar(writes), added: soFar(added), attempts: soFar(attempts) } };
}

export const hasCrashed = ({ settings, now }: Instant): boolean => settings.ending === 'failover' && now >= OUTAGE.to;

/** The server that the producer and the worker use. */
export const liveServer = (instant: Instant): Server =>
  hasCrashed(instant) && instant.now > OUTAGE.to ? 'replica' : 'primary';

/** The links that are still cut. Clients reconnect after either ending. */
export function cutLinks({ settings, now }: Instant): readonly Link[] {
  if (now <= OUTAGE.to) return settings.cut;
  return losesWrites(settings) ? ['replica'] : [];
}

/** The writes that have reached a server. */
export function writesOn(server: Server, instant: Instant): Summary['writes'] {
  const { writes } = instant.run;
  if (server === 'primary') return writes.filter(({ at }) => !hasCrashed(instant) || at < OUTAGE.to);
  const hasGap = cutLinks(instant).includes('replica');
  return writes.filter(({ at }) => !hasGap || at < OUTAGE.from || at > OUTAGE.to);
}

/** The state of a job on a server, or undefined if the server never received it. */
export function stateOn(server: Server, instant: Instant, id: string): keyof typeof KEYS | undefined {
  const last = writesOn(server, instant).findLast(({ words }) => words.includes(id));
  return last && (last.words[1] === KEYS.completed ? 'completed' : 'delayed');
}

export function lostJob(instant: Instant): string | undefined {
  return instant.run.added.find(({ id }) => !stateOn(liveServer(instant), instant, id))?.id;
}

export function repeatedAttempt({ run: { attempts } }: Instant): Attempt | undefined {
  return attempts.find(({ id }, index) => attempts.slice(0, index).some((earlier) => earlier.id === id));
}

export const lateAttempt = ({ run }: Instant): Attempt | undefined =>
  run.attempts.find(({ secondsLate }) => secondsLate > 0);
