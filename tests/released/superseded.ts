/** Links from 58b64ad that b10281a read differently. The later reading wins, and the record's digest pins it. */

/** The figure's sample jobs changed. */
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

/** 58b64ad did not count editing a script figure's fields as a step. */
export const hasOldStepCount = (release: string, link: string): boolean =>
  release === '58b64ad' && link.includes('=1.job-');
