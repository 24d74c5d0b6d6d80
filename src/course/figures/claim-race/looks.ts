import type { JobState, Mood } from '#ui/drawing/cast/index.ts';
import type { Tone } from '#ui/drawing/index.ts';
import type { Progress } from './holdings.ts';

/** How a worker and its job look at each stage of a claim. */
export const LOOKS: Readonly<Record<Progress, { status: string; tone: Tone; job: JobState; mood: Mood }>> = {
  seen: { status: 'has a copy', tone: 'due', job: 'ready', mood: 'reading' },
  owned: { status: 'owns it', tone: 'ink', job: 'ready', mood: 'awake' },
  ran: { status: 'runs it', tone: 'ink', job: 'finished', mood: 'busy' },
  refused: { status: 'has a copy', tone: 'muted', job: 'kept', mood: 'worried' },
  skipped: { status: 'skips it', tone: 'ink', job: 'absent', mood: 'awake' },
  repeated: { status: 'runs it too', tone: 'lost', job: 'late', mood: 'busy' },
};
