import { inspect } from 'node:util';
import { FlowProducer } from 'bullmq';
import { expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { diagnoseText, exchange, NOW } from '../../testing/diagnose-text.ts';
import { shareText } from '../../testing/share-text.ts';

const headline = (text: string): string => diagnoseText(text).headline;

test.each([
  ['"opts": {\n  "attempts": 3,\n  "delay": 5000\n},', 'a delay of 5 s and up to 3 attempts'],
  ['  opts: { attempts: 0, priority: 2 },', 'no delay and no retries'],
  ['{"name":"send","options":{"delay":60000,"jobId":"a"}}', 'a delay of 1 min'],
  [`"opts": { "delay": ${NOW} }`, 'a timestamp as its delay'],
  [`"opts": {\n  "delay": 5000\n},\n"id": "4",\n"timestamp": ${NOW}`, 'is due at 2026-11-30T00:00:05'],
  [`{"job":{"id":"4","options":{"delay":5000},"timestamp":${NOW}}}`, 'is due at 2026-11-30T00:00:05'],
])('reads the options in %j, and in its copies', async (text, expected) => {
  for (const copy of [text, await shareText(text, 'paste', false), await shareText(text, 'paste', true)])
    expect(headline(copy)).toContain(expected);
});

test.each([
  '"options": { "host": "cache", "port": 6379, "timeout": 5 }',
  '{"options":["a","b"]}',
  "unprocessed: ['apples', 'pears']",
])('does not recognise %j', (text) => {
  expect(diagnoseText(text).isRecognised).toBe(false);
});

test('reads a parent’s dependencies, whole or in part', async () => {
  const real = await RealRedis.start();
  const flows = new FlowProducer({ connection: real.queueOptions.connection });
  try {
    const children = ['a', 'b'].map((jobId) => ({ name: 'step', queueName: 'steps', opts: { jobId } }));
    const { job } = await flows.add({ name: 'report', queueName: 'reports', children });
    const dependencies = await job.getDependencies();
    const key = `bull:reports:${job.id}:dependencies`;
    const fragment = `unprocessed: ${inspect(dependencies.unprocessed)},`;
    for (const text of [
      inspect(dependencies),
      JSON.stringify({ dependencies }, null, 2),
      fragment,
      await shareText(fragment, 'paste', false),
      exchange(`SMEMBERS ${key}`, await real.call('SMEMBERS', key)),
    ])
      expect(headline(text)).toBe('The parent job is waiting for at least 2 child jobs.');
    expect(headline(await shareText(fragment, 'paste', true))).toBe('This is a parent job’s list of dependencies.');
  } finally {
    await flows.close();
    await real.stop();
  }
});

test('does not claim that a parent is waiting if its list is empty', () => {
  expect(headline("{ processed: { 'bull:steps:a': 1 }, unprocessed: [] }")).toContain('no unfinished children');
});
