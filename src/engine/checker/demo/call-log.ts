import type { Actor, Call } from '../actor.ts';
import { describeValue } from '../describe-error.ts';
import type { JobOptions } from '../queue/ledger.ts';
import { START_TIME, type CallObserver } from '../trial.ts';
import type { DemoEvent, DemoJob } from './demo.ts';

/** Records the arguments and results of a trial's calls. It never looks at Redis, so it suits any design. */
export class CallLog implements CallObserver {
  readonly jobs: DemoJob[] = [];
  readonly events: DemoEvent[] = [];

  onCall({ name, args, startedAt }: Call): void {
    if (name !== 'add') return;
    const [id, { delay = 0, priority } = {}] = args as [string, JobOptions?];
    this.jobs.push({ id, delay, due: startedAt + delay, priority });
  }

  onReturn({ name: kind, actor, args, startedAt }: Call, value: unknown, at: number): void {
    const common = { at, actor: actor.name };
    if (kind === 'add' || kind === 'finish') this.events.push({ ...common, kind, id: String(args[0]) });
    if (kind === 'take') {
      const id = this.jobs.find((job) => job.id === value)?.id;
      this.events.push({ ...common, kind, askedAt: startedAt, reply: describeValue(value), id });
    }
    if (kind === 'nextDue') this.events.push({ ...common, kind, reply: describeValue(value), due: toTrialTime(value) });
  }

  onCrash({ name, call }: Actor, at: number): void {
    this.events.push({ kind: 'crash', at, actor: name, during: call?.name });
  }
}

/** Converts a Unix time in ms to whole ms since the start of the trial, or returns undefined if it is not a time. */
export const toTrialTime = (value: unknown): number | undefined =>
  typeof value === 'number' && Number.isFinite(value) ? Math.ceil(value - START_TIME) : undefined;
