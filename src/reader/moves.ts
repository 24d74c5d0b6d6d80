/** Everything that has moved since it was released. Drives redirects and progress; see docs/compatibility.md. */

/** `from` and `to` are `/page/` for a page and `/page/#name` otherwise. A `to` of `#name` stays on the same page. */
export type Move =
  | {
      readonly kind: 'page';
      readonly from: string;
      readonly to: string;
      /** The progress version from which another lesson has this path. Only older progress follows the move. */
      readonly reusedSince?: number;
    }
  | { readonly kind: 'heading' | 'figure'; readonly from: string; readonly to: string }
  | {
      readonly kind: 'question' | 'challenge';
      /** `#name` alone matches on every page. A challenge's name is `SCENARIO/GOAL`. */
      readonly from: string;
      /** Null when retired. */
      readonly to: string | null;
    };

// prettier-ignore
export const MOVES: readonly Move[] = [
  { kind: 'page', from: '/r4-02/', to: '/r4-04/', reusedSince: 2 },
  { kind: 'page', from: '/r4-02/backoff-is-arithmetic/', to: '/r4-04/exponential-backoff/' },
  { kind: 'page', from: '/r4-02/sweep-on-the-workers-path/', to: '/r4-01/sweep-on-the-workers-path/' },
  { kind: 'page', from: '/r4-02/promote-one-by-name/', to: '/r4-01/promote-one-by-name/' },

  { kind: 'challenge', from: '#next-run/three-runs', to: null },
  { kind: 'challenge', from: '#upsert/five-boots', to: null },
  { kind: 'challenge', from: '#cron-or-interval/leaves-nine', to: null },

  { kind: 'figure', from: '/r4-01/zrangebyscore-promotion/#half-way', to: '/field-notes/#replay-atomic-not-rollback' },
  { kind: 'figure', from: '/#two-readings', to: '/r4/#two-readings' },
  { kind: 'challenge', from: '#pack-bits/behind-tier-2', to: null },
  { kind: 'challenge', from: '#pack-bits/within-tier-2', to: null },
  { kind: 'figure', from: '/r4-01/promote-one-by-name/#key-order', to: '/field-notes/#key-order' },
  { kind: 'heading', from: '/r4-01/promote-one-by-name/#keys-go-by-position', to: '/field-notes/#keys-go-by-position' },
  { kind: 'challenge', from: '#key-order/lost', to: null },
  { kind: 'figure', from: '/r4-02/#retry-ladder', to: '/r4-04/#retry-ladder' },
  { kind: 'figure', from: '/r4-04/exponential-backoff/#script', to: '/r4-04/back-into-the-delayed-set/#script' },

  { kind: 'challenge', from: '/r4-04/exponential-backoff/#backoff/spread', to: '/r4-04/jitter-and-the-herd/#herd/spread' },
  { kind: 'challenge', from: '#retry-ladder/at-once', to: null },
  { kind: 'challenge', from: '#fire-time-bits/by-4096-ms', to: null },
  { kind: 'challenge', from: '#fire-time-bits/same-millisecond', to: null },
  { kind: 'challenge', from: '#fire-time-bits/no-place', to: null },
  { kind: 'challenge', from: '#claim-race/obeyed', to: null },
  { kind: 'challenge', from: '#poll-or-sleep/few-commands', to: null },

  { kind: 'question', from: '/r4-04/exponential-backoff/#jitter-range', to: '/r4-04/jitter-and-the-herd/#jitter-range' },
  { kind: 'question', from: '/r4/#due-jobs', to: null },
  { kind: 'question', from: '/r4-01/score-is-the-fire-time/#next-delayed-score', to: null },
  { kind: 'question', from: '/r4-01/sleep-until-the-head/#asleep-for', to: null },
  { kind: 'question', from: '/r4-01/zrangebyscore-promotion/#second-sweep', to: null },
  { kind: 'question', from: '/r4-03/#member-prefix', to: null },
  { kind: 'question', from: '/r4-03/#packed-score', to: null },
  { kind: 'question', from: '/r4-03/fifo-within-a-tier/#next-arrival', to: null },

  { kind: 'heading', from: '/#what-you-will-be-able-to-do', to: '#what-you-will-be-able-to-explain' },
  { kind: 'heading', from: '/field-notes/#rate-limited-jobs-tie-at-the-front', to: '#jobs-that-are-put-back-tie-at-the-front' },
  { kind: 'heading', from: '/inspect/#no-such-score', to: '#never-due' },
  { kind: 'heading', from: '/r4/#the-clock-score-by-fire-time', to: '#clock' },
  { kind: 'heading', from: '/r4/#sleep-until-the-head', to: '/r4-01/sleep-until-the-head/#the-head-is-the-alarm' },
  { kind: 'heading', from: '/r4/#the-ladder-score-by-tier-and-arrival', to: '#another-number-another-order' },
  { kind: 'heading', from: '/r4/#in-echomq-in-real-code', to: '#four-readings' },
  { kind: 'heading', from: '/r4-01/#what-is-due-and-what-is-next', to: '#the-score-is-the-schedule' },
  { kind: 'heading', from: '/r4-01/#taking-is-removing', to: '/r4-01/zrangebyscore-promotion/#the-removal-is-the-claim' },
  { kind: 'heading', from: '/r4-01/#nothing-to-do-until-then', to: '#how-often-to-ask' },
  { kind: 'heading', from: '/r4-01/#in-echomq-in-real-code', to: '/r4-01/score-is-the-fire-time/#in-echomq-in-real-code' },
  { kind: 'heading', from: '/r4-01/score-is-the-fire-time/#shift-the-millisecond-left', to: '#read-the-score' },
  { kind: 'heading', from: '/r4-01/score-is-the-fire-time/#one-band-4096-places', to: '#one-millisecond-4096-places' },
  { kind: 'heading', from: '/r4-01/score-is-the-fire-time/#the-millisecond-comes-back', to: '#decode-a-score-on-the-command-line' },
  { kind: 'heading', from: '/r4-01/sleep-until-the-head/#why-the-sleep-is-bounded', to: '#a-sleeping-worker-hears-nothing' },
  { kind: 'heading', from: '/r4-01/sleep-until-the-head/#the-marker-asleep-not-deaf', to: '#the-marker-wakes-the-worker' },
  { kind: 'heading', from: '/r4-01/sleep-until-the-head/#how-long-it-blocks', to: '#how-long-each-worker-waits' },
  { kind: 'heading', from: '/r4-01/sweep-on-the-workers-path/#four-scripts-carry-it', to: '#four-scripts-contain-it' },
  { kind: 'heading', from: '/r4-01/sweep-on-the-workers-path/#what-a-sweep-takes-and-when', to: '#what-a-sweep-does-not-check' },
  { kind: 'heading', from: '/r4-01/zrangebyscore-promotion/#the-range-names-what-is-due', to: '#a-thousand-at-a-time' },
  { kind: 'heading', from: '/r4-02/#back-into-the-set-with-a-later-score', to: '/r4-04/#three-ways-to-go' },
  { kind: 'heading', from: '/r4-02/#without-a-backoff-it-is-not-delayed-at-all', to: '/r4-04/#at-once-but-at-the-back' },
  { kind: 'heading', from: '/r4-02/#with-one-it-passes-through-the-delayed-set', to: '/r4-04/back-into-the-delayed-set/#one-set-for-everything-that-waits' },
  { kind: 'heading', from: '/r4-02/#the-last-failure-a-third-reading-of-a-score', to: '/r4-04/#the-end-is-a-record' },
  { kind: 'heading', from: '/r4-02/#in-echomq-in-real-code', to: '/r4-04/back-into-the-delayed-set/#script' },
  { kind: 'heading', from: '/r4-02/backoff-is-arithmetic/#a-delay-is-a-distance-between-scores', to: '/r4-04/back-into-the-delayed-set/#the-delay-counts-from-the-failure' },
  { kind: 'heading', from: '/r4-02/backoff-is-arithmetic/#two-ways-to-grow', to: '/r4-04/exponential-backoff/#as-long-as-all-the-time-before' },
  { kind: 'heading', from: '/r4-02/backoff-is-arithmetic/#what-fails-together-comes-back-together', to: '/r4-04/jitter-and-the-herd/#herd' },
  { kind: 'heading', from: '/r4-02/backoff-is-arithmetic/#jitter-only-shortens', to: '/r4-04/jitter-and-the-herd/#jitter-only-shortens' },
  { kind: 'heading', from: '/r4-02/backoff-is-arithmetic/#in-echomq-in-real-code', to: '/r4-04/exponential-backoff/#in-echomq-half-of-each-delay' },
  { kind: 'heading', from: '/r4-03/#score-first-member-second', to: '#a-lower-priority-number-runs-first' },
  { kind: 'heading', from: '/r4-03/#three-places-for-two-keys', to: '#in-the-score-or-in-the-member' },
  { kind: 'heading', from: '/r4-03/#tier-above-arrival-below', to: '/r4-03/packing-two-keys/#choosing-the-multiplier' },
  { kind: 'heading', from: '/r4-03/#one-pop-the-right-job', to: '/r4-03/zpopmin/#read-and-remove-in-one-step' },
  { kind: 'heading', from: '/r4-03/fifo-within-a-tier/#a-tie-is-broken-by-bytes', to: '#why-jobs-with-the-same-priority-run-out-of-order' },
  { kind: 'heading', from: '/r4-03/fifo-within-a-tier/#the-counter-breaks-it-by-arrival', to: '#break-ties-with-a-counter' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#multiply-to-make-room', to: '#choosing-the-multiplier' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#both-fields-come-back', to: '#how-to-decode-a-priority-score' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#smaller-goes-first-in-both', to: '/r4-03/#a-lower-priority-number-runs-first' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#the-counter-wraps', to: '#when-the-counter-wraps-around' },
  { kind: 'heading', from: '/r4-03/#the-smaller-number-goes-first', to: '#a-lower-priority-number-runs-first' },
  { kind: 'heading', from: '/r4-03/#in-echomq-in-real-code', to: '#how-bullmq-calculates-the-score' },
  { kind: 'heading', from: '/r4-03/fifo-within-a-tier/#names-decide-a-tie', to: '#why-jobs-with-the-same-priority-run-out-of-order' },
  { kind: 'heading', from: '/r4-03/fifo-within-a-tier/#a-counter-keeps-the-order-of-arrival', to: '#break-ties-with-a-counter' },
  { kind: 'heading', from: '/r4-03/fifo-within-a-tier/#in-echomq-in-real-code', to: '#the-counter-in-bullmqs-script' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#two-numbers-in-one-score', to: '#choosing-the-multiplier' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#room-for-the-largest-arrival', to: '#choosing-the-multiplier' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#both-numbers-come-back', to: '#how-to-decode-a-priority-score' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#53-bits-not-64', to: '#the-maximum-priority-is-2097151' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#the-counter-starts-again', to: '#when-the-counter-wraps-around' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#priorities-that-are-not-tiers', to: '#negative-fractional-and-ignored-priorities' },
  { kind: 'heading', from: '/r4-03/packing-two-keys/#in-echomq-in-real-code', to: '#the-formula-in-bullmqs-script' },
  { kind: 'heading', from: '/r4-03/zpopmin/#the-pop-that-finds-nothing', to: '#when-the-counter-resets' },
  { kind: 'heading', from: '/r4-03/zpopmin/#the-last-tier-can-wait-forever', to: '#starvation-low-priority-jobs-never-run' },
  { kind: 'heading', from: '/r4-03/zpopmin/#in-echomq-in-real-code', to: '#how-bullmq-takes-the-next-job' },
  { kind: 'heading', from: '/r4-03/zpopmin/#why-lower-numbers-win', to: '#why-not-zpopmax' },
  { kind: 'heading', from: '/r4-06/#two-questions-before-you-start', to: '#check-your-understanding' },
  { kind: 'heading', from: '/r4-06/#what-each-goal-is-about', to: '#what-each-task-covers' },
];
