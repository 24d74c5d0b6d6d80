/** What the drawings show when a pause leaves the playhead between two moments. */
import { motionValue } from 'framer-motion';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { Replay } from '#engine/replay/index.ts';
import { FigureStage } from '#ui/figure/FigureStage.tsx';
import { loadFigure } from '../shared/catalogue/every-figure.ts';
import { OPENS } from '../shared/data/jobs.ts';

/** The markup of a figure that is paused at a time during its last action. */
async function drawAt(name, link, time) {
  const { scenario, definition } = await loadFigure(name);
  const replay = new Replay(scenario);
  await replay.open(link);
  const frame = replay.view().moments.findLast((moment) => moment.time <= time);
  expect(frame.time).toBeLessThan(time);
  const parts = { definition, frame, act: replay.act, isMidway: true, isBusy: false };
  return renderToStaticMarkup(createElement(FigureStage, { ...parts, time, liveTime: motionValue(time) }));
}

const faceOf = (markup, job) => new RegExp(`data-job="${job}".*?data-state="(\\w+)"`).exec(markup)[1];
const itemsOf = (markup, key) =>
  new RegExp(`<ol[^>]* data-key="${key}".*?</ol>`).exec(markup)[0].match(/<li.*?<\/li>/g) ?? [];

test('busy-workers lists as many waiting jobs as it draws', async () => {
  const markup = await drawAt('busy-workers', '1.arrivals-random', 49.9);
  expect(markup).toContain('2 waiting');
  expect(itemsOf(markup, 'emq:mail:prioritized')).toHaveLength(2);
});

test('the clock gives a late job a late face, and counts the outage up to the playhead', async () => {
  const markup = await drawAt('clock', '1.worker-crashed.play', OPENS / 1000 + 248.5);
  expect(faceOf(markup, 'digest')).toBe('late');
  expect(markup).toContain('digest, 21:04:00, 8 s late');
  expect(markup).toContain('down <b>233 s');
});

test('the clock lists the jobs of a crowd that are on either side of the playhead', async () => {
  const items = itemsOf(await drawAt('clock', '1.jobs-crowd.play', OPENS / 1000 + 200.5), 'delayed_queue');
  expect(items.map((item) => [item.includes('data-due'), /21:03:\d\d/.exec(item)[0]])).toEqual([
    ...Array.from({ length: 6 }, () => [true, '21:03:20']),
    ...Array.from({ length: 6 }, () => [false, '21:03:21']),
  ]);
});

test('cadence shows a run as late once the playhead has passed its slot', async () => {
  expect(faceOf(await drawAt('cadence', '1.play', OPENS + 80_000), 'run 2')).toBe('late');
});

test('wake-up shows a job as late as soon as its label does', async () => {
  const markup = await drawAt('wake-up', '1.add', 6.08);
  expect(markup).toContain('0.1 s late');
  expect(faceOf(markup, 'audit')).toBe('late');
});

test('the poller looks worried once its worst delay is noticeable', async () => {
  expect(await drawAt('poll-or-sleep', '1.poll-60000', OPENS + 30_000)).toContain('data-mood="worried"');
});

test('stalled-job labels a renewal that the playhead has passed', async () => {
  expect(await drawAt('stalled-job', '1.kill', 20)).toContain('renewed');
});
