/** Released links that are read differently today. */
import type { Outcome } from './releases.ts';

/** The figure's sample jobs changed between 58b64ad and b10281a. The record's digest pins the later reading. */
export const CHANGED_DATA: ReadonlySet<string> = new Set([
  '/?two-readings=1.take#two-readings',
  '/r4/?two-readings=1.take#two-readings',
  '/r4/?clock=1.now-1706648597.scoring-echomq.jobs-crowd#clock',
  '/r4-01/?clock=1.now-1706648597.scoring-seconds.scoring-echomq.jobs-crowd#clock',
  '/r4-01/score-is-the-fire-time/?fire-time-bits=1.edge.next#fire-time-bits',
  '/r4-01/score-is-the-fire-time/?fire-time-bits=1.timestamp-1706648400001.delay-60001.before-4.later-there.edge.next#fire-time-bits',
  '/r4-02/backoff-is-arithmetic/?backoff=1.fail#backoff',
  '/r4-02/backoff-is-arithmetic/?backoff=1.fail.type-fixed.type-exponential.delay-1001.attempts-7.jobs-100.jobs-1000.jitter-5#backoff',
  '/r4-03/?score-or-member=1.ask-user-score.ask-user-member.ask-user-hybrid#score-or-member',
  '/r4-03/?score-or-member=1.ask-window-score.ask-window-member.ask-window-hybrid#score-or-member',
  '/r4-03/packing-two-keys/?pack-bits=1.fill#pack-bits',
  '/r4-03/packing-two-keys/?pack-bits=1.tier-5.counter-43.fill#pack-bits',
]);

/** The figure names this removed action in a message and replays the rest. */
export const REMOVED_ACTION: Readonly<Record<string, string>> = {
  '/r4-02/backoff-is-arithmetic/?backoff=1.fail.type-fixed.type-exponential.delay-1001.attempts-7.jobs-100.jobs-1000.jitter-5#backoff':
    'type',
  '/r4-03/packing-two-keys/?edge-of-the-double=1.tier-2097152.counters-wrap.look-tom#edge-of-the-double': 'look',
};

const PRIORITIES_KEPT = ['emq:mail:marker: 0, 1', 'emq:mail:prioritized: urgent, report, yours'];

/** Links that end differently because BullMQ has changed, with today's outcome. Give the reason above each group. */
export const CHANGED_BY_BULLMQ: readonly (readonly [links: RegExp, outcome: Outcome])[] = [
  // Since 6.9.11, promoteJobs() keeps priorities, and adds each job to `prioritized` before it removes it from `delayed`.
  [/promote-one=[13]\.promote-alert\.all\b/, { digest: 'keys: 7, digest: cff5b807' }],
  [/promote-one=1\.promote-resize\.all#/, { digest: 'keys: 7, digest: b9aa0cd1' }],
  [/promote-one=3\..*\.again\.promote-report\.all\._end/, { digest: 'keys: 7, digest: 154fa317' }],
  [
    /promote-jobs-forgets=[13]\.(?:job|rerun)-4\..*to-47/,
    { place: 'debugger with inputs [4], at the end', jobs: PRIORITIES_KEPT },
  ],
  [/promote-jobs-forgets=3\.stop-0\..*to-47/, { place: 'debugger with inputs [3], at the end', jobs: PRIORITIES_KEPT }],
  [
    /promote-jobs-forgets=3\.to-36\._end/,
    {
      place: 'debugger with inputs [3], after HGET emq:mail:yours',
      jobs: ['emq:mail:delayed: yours, report', 'emq:mail:marker: 0, 1', 'emq:mail:prioritized: urgent'],
    },
  ],
];
