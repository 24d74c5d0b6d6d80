import { chooseGoals, Replay } from '#engine/replay/index.ts';
import { anyInterruptedAction } from '#engine/replay/testing/any-action.ts';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SEED } from '#tests/helpers/seed.ts';
import { FIRST_SECOND, untilNextWake } from './delayed-set.ts';
import Figure from './Figure.tsx';
import { clock } from './scenario.ts';

const RESTART = 'Restart the worker, so that it asks for the due jobs.';
const WAKE = 'Now wake the worker.';
const DRAG = 'Drag the clock to the next due time, and wake the worker.';
const PLAY = 'Now press Play to let the worker time its own sleeps.';
const PLAY_AGAIN = 'Now press Play to start again, and watch the worker sleep.';
const SIX_JOBS = 'Press “Start again” to go back to six jobs.';
const WAKING_GOALS = chooseGoals(clock);
const CRASH_GOALS = chooseGoals(clock, 'restart-four overtake');

const drag = (offset) => `drag-${FIRST_SECOND + offset}`;

/** Does what each prompt says until the challenges take over, and lists the prompts. */
async function obeyPrompts(replay, goals) {
  const prompts = [];
  while (prompts.length < 10) {
    const { frame } = replay.view();
    const prompt = Figure.definition.followUp(frame, goals);
    if (!prompt) break;
    prompts.push(prompt);
    if (prompt === SIX_JOBS) {
      await replay.act(...Figure.definition.startAgain(frame, prompt));
      continue;
    }
    if (prompt === DRAG) replay.act('drag', frame.state.now + untilNextWake(frame.state) / 1000);
    replay.act(prompt === PLAY || prompt === PLAY_AGAIN ? 'play' : 'claim');
  }
  return prompts;
}

test.each([
  ['dragged the clock forward', drag(210), [WAKE, DRAG, PLAY]],
  ['dragged the clock past two overdue jobs to a due time', drag(240), [WAKE, DRAG, PLAY]],
  ['woke the worker first', 'claim', [DRAG, PLAY]],
  ['woke the worker too early', `claim.${drag(235)}.claim`, [DRAG, PLAY]],
  ['crashed the worker', 'worker-crashed', [RESTART, DRAG, PLAY]],
  ['dragged the clock to the end', drag(600), [WAKE, PLAY_AGAIN]],
  ['pressed Play when every job was overdue', `${drag(600)}.play`, [PLAY_AGAIN]],
  ['dragged the clock past every job but the last', drag(420), [WAKE, DRAG, PLAY_AGAIN]],
  ['interrupted Play before the worker’s first sleep had ended', `play._pause-0.${drag(600)}`, [WAKE, PLAY_AGAIN]],
  ['interrupted Play after the worker had woken itself', `play._pause-3.${drag(600)}`, []],
  ['dragged the clock back to the start', drag(0), [DRAG, PLAY]],
  ['pressed Play first', 'play', []],
  ['chose 10,000 jobs', 'jobs-crowd', [SIX_JOBS, WAKE, DRAG, PLAY]],
  ['played 10,000 jobs to the end', 'jobs-crowd.play', [SIX_JOBS, WAKE, PLAY_AGAIN]],
  ['chose 10,000 jobs and then 6', 'jobs-crowd.jobs-few', [WAKE, DRAG, PLAY]],
])('leads to the challenges after the reader %s', async (_, actions, prompts) => {
  const replay = new Replay(clock);
  await replay.open(`1.${actions}`);
  expect(await obeyPrompts(replay, WAKING_GOALS)).toEqual(prompts);
});

test.each([0, 30, 195, 600])('goes straight from a restart at %i s to the challenges about a crash', async (offset) => {
  expect(await obeyPrompts(new Replay(clock, `1.worker-crashed.${drag(offset)}`), CRASH_GOALS)).toEqual([RESTART]);
});

test.each([
  [`${drag(60)}.claim`, [PLAY]],
  [`${drag(150)}.claim`, [DRAG, PLAY]],
  [`${drag(60)}.claim.worker-crashed`, [RESTART, PLAY]],
])('still leads to Play after %s, which completes a challenge', async (actions, prompts) => {
  const replay = new Replay(clock, `1.${actions}`);
  expect(WAKING_GOALS.some(({ isReached }) => isReached(replay.view().frame))).toBe(true);
  expect(await obeyPrompts(replay, WAKING_GOALS)).toEqual(prompts);
});

test('reaches the challenges without repeating a prompt, after any earlier actions', async () => {
  // 10,000 jobs are slow to add, and the table above covers them.
  const anyButJobs = anyInterruptedAction(clock).filter(({ name }) => name !== 'jobs');
  const property = fc.property(fc.array(anyButJobs, { minLength: 1, maxLength: 8 }), async (actions) => {
    const replay = new Replay(clock);
    // A paused action has no prompt, so the last one plays to its end.
    await replay.do([...actions.slice(0, -1), { ...actions.at(-1), pause: undefined }]);
    const prompts = await obeyPrompts(replay, WAKING_GOALS);
    expect(prompts).toEqual([...new Set(prompts)]);
  });
  await fc.assert(property, { seed: SEED, numRuns: 300 });
});
