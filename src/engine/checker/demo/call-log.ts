import type { Actor, Call } from '../actor.ts';
import { describeValue } from '../describe-error.ts';
import { Failure } from '../failure.ts';
import type { JobOptions } from '../queue/ledger.ts';
import type { Snapshot } from '../trace/snapshot.ts';
import { START_TIME, type CallObserver } from '../trial.ts';
import { MAX_EVENTS, MAX_JOBS, type Demo, type DemoEvent, type DemoJob } from './demo.ts';

const TOO_LARGE = 'This run is too large to draw.';

/** Records a trial's calls and the keys after each one. It ends a trial that is too large to draw with a `Failure`. */
export class CallLog implements CallObserver {
  readonly jobs: DemoJob[] = [];
  readonly events: DemoEvent[] = [];
  readonly states: Demo['states'] = [];
  readonly #readKeys: () => Snapshot;

  constructor(readKeys: () => Snapshot) {
    this.#readKeys = readKeys;
  }

  onCall({ name, args, startedAt }: Call): void {
    if (name !== 'add') return;
    if (this.jobs.length === MAX_JOBS) throw new Failure(TOO_LARGE);
    const [id, { delay = 0, priority } = {}] = args as [string, JobOptions?];
    this.jobs.push({ id, delay, due: startedAt + delay, priority });
  }

  onReturn({ name: kind, actor, args, startedAt }: Call, value: unknown, at: number): void {
    const common = { at, actor: actor.name };
    if (kind === 'add' || kind === 'finish') this.#record({ ...common, kind, id: String(args[0]) });
    if (kind === 'take') {
      const id = this.jobs.find((job) => job.id === value)?.id;
      this.#record({ ...common, kind, askedAt: startedAt, reply: describeValue(value), id });
    }
    if (kind === 'nextDue') this.#record({ ...common, kind, reply: describeValue(value), due: toTrialTime(value) });
  }

  onCrash({ name, call }: Actor, at: number): void {
    this.#record({ kind: 'crash', at, actor: name, during: call?.name });
  }

  #record(event: DemoEvent): void {
    if (this.events.length === MAX_EVENTS) throw new Failure(TOO_LARGE);
    this.events.push(event);
    const { keys, keyCount } = this.#readKeys();
    const last = this.states.at(-1);
    if (keyCount !== last?.keyCount || JSON.stringify(keys) !== JSON.stringify(last.keys))
      this.states.push({ count: this.events.length, keys, keyCount });
  }
}

/** Converts a Unix time in ms to whole ms since the start of the trial, or returns undefined if it is not a time. */
export const toTrialTime = (value: unknown): number | undefined =>
  typeof value === 'number' && Number.isFinite(value) ? Math.ceil(value - START_TIME) : undefined;
