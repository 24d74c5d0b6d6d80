/** The moments of a run and the sentences that describe them. */
import { lateAttempt, lostJob, repeatedAttempt, type Instant } from './outcome.ts';
import { CHARGE_DUE, EMAIL_ADDED, OUTAGE, type Link } from './simulation.ts';

interface Beat {
  readonly time: number;
  readonly sentence: string;
  /** No job moves, so the moment can be shorter. */
  readonly isBrief?: boolean;
}

/** In ms. A job's writes follow its event within this time, and events this close together share a moment. */
export const BEAT_MS = 500;
/** How long a job takes to travel along a cable, in ms of the reader's time. */
export const TRIP_MS = 750;
const beatAfter = (at: number): number => (Math.floor(at / BEAT_MS) + 1) * BEAT_MS;

function describeCuts(cut: readonly Link[]): string {
  if (cut.length === 0) return 'Every link is up, and both servers hold `charge`.';
  const owners = new Intl.ListFormat('en-GB').format(cut.map((link) => `${link}’s`));
  return `The ${owners} ${cut.length > 1 ? 'links are' : 'link is'} cut. Both servers hold \`charge\`.`;
}

function outage({ settings: { cut }, run }: Instant): Beat[] {
  const copy = cut.includes('replica') ? 'but the replica isn’t told' : 'and both servers record it';
  const hasRun = run.attempts.some(({ at }) => at < OUTAGE.to);
  const isAdded = run.added.some(({ id, at }) => id === 'email' && at < OUTAGE.to);
  return [
    { time: OUTAGE.from, sentence: describeCuts(cut), isBrief: true },
    {
      time: beatAfter(CHARGE_DUE),
      sentence: hasRun ? `The worker runs \`charge\`, ${copy}.` : '`charge` is due, but the worker can’t reach it.',
    },
    {
      time: beatAfter(EMAIL_ADDED),
      sentence: isAdded ? `The producer adds \`email\`, ${copy}.` : 'The producer has to wait to add `email`.',
    },
  ];
}

function recovery(end: Instant): Beat[] {
  const { settings, run } = end;
  const repeated = repeatedAttempt(end);
  const events = [
    ...run.added.map(({ id, at }) => ({ at, text: `The producer adds \`${id}\`.` })),
    ...run.attempts.map((attempt) => ({
      at: attempt.at,
      text: `The worker runs \`${attempt.id}\`${attempt === repeated ? ' a second time' : ''}.`,
    })),
  ].filter(({ at }) => at > OUTAGE.to);
  const times = [...new Set(events.map(({ at }) => beatAfter(at)))].toSorted((a, b) => a - b);
  const lost = lostJob(end);
  const loss = lost ? `, so \`${lost}\` is lost` : '';
  const data = settings.cut.includes('replica') ? 'what it had before the cut' : 'every write';
  return [
    ...(settings.ending === 'failover'
      ? [
          { time: OUTAGE.to, sentence: 'The primary crashes.', isBrief: true },
          { time: OUTAGE.to + 1, sentence: `The replica takes over with ${data}${loss}.` },
        ]
      : [{ time: OUTAGE.to + 1, sentence: 'Every link is up.', isBrief: true }]),
    ...times.map((time) => ({
      time,
      sentence: events.flatMap(({ at, text }) => (beatAfter(at) === time ? [text] : [])).join(' '),
    })),
  ];
}

/** What happens on the way to `end`. */
export function beatsOf(end: Instant): Beat[] {
  if (end.settings.setup) return [];
  return end.settings.ending ? [...outage(end), ...recovery(end)] : outage(end);
}

export function describe(end: Instant): string {
  const { setup, ending, cut } = end.settings;
  if (setup) return describeCuts(cut);
  if (!ending) return outage(end).at(-1)!.sentence;
  const lost = lostJob(end);
  const repeated = repeatedAttempt(end);
  const damage = [repeated && `\`${repeated.id}\` ran twice`, lost && `\`${lost}\` was lost`].filter(Boolean);
  if (damage.length > 0) return `The replica’s link broke first, so ${damage.join(' and ')}.`;
  const cause = ending === 'failover' ? 'The replica had every job' : 'All the links are up';
  const late = lateAttempt(end);
  return `${cause}. Each job ran once${late ? `, but \`${late.id}\` was ${late.secondsLate} s late` : ''}.`;
}
