import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { FIXTURES } from '../testing/paste-fixtures.ts';
import { readPaste } from './index.ts';
import { parseInput } from './input.ts';

const isCode = (text: string): boolean => diagnoseText(text).headline.includes('looks like JavaScript');

test('recognises every example program', () => {
  const files = globSync('examples/*.{js,mjs,ts}');
  expect(files.length).toBeGreaterThan(10);
  expect(files.filter((file) => !isCode(readFileSync(file, 'utf8')))).toEqual([]);
});

test.each([
  "await queue.add('send', {}, { delay: 5000 });",
  "queue.add('send', data, { delay: 5000 })",
  "const ids = await redis.zrange('bull:mail:delayed', 0, -1)",
  "await flow.add({\n  name: 'a',\n  opts: { delay: 5000, timestamp: 1706648460000 },\n});",
  "worker.on('error', (error) => {\n  if (error.message.includes('Missing lock for job 1. moveToFinished')) return;\n});",
  "const redis = new IORedis(url);\nthrow new Error('job stalled more than allowable limit');",
  "@Processor('mail')\nexport class Mail extends WorkerHost {\n  async process(job: Job<Data>): Promise<void> {}\n}",
  '    attempts: 3,\n  });\n  await worker.close();\n}',
  "const { Queue } = require('bullmq')\r\nconst queue = new Queue('mail')\r\n",
  'const queue = new Queue("mail");\n'.repeat(10_000),
])('recognises code %#', (text) => {
  expect(isCode(text)).toBe(true);
  expect(parseInput(text).paste).toMatchObject({ code: text, replies: [], problems: [] });
});

test('takes the code out of Markdown', () => {
  const code = "const queue = new Queue('mail');\nawait queue.pause();\n";
  expect(parseInput(`My producer:\n\`\`\`ts\n${code}\`\`\``).paste.code).toBe(code);
});

test.each([
  "/app/worker.js:3\n  await queue.add('a');\n  ^\n\nTypeError: queue.add is not a function\n    at run (/app/worker.js:3:9)",
  "> const queue = new Queue('mail')\nundefined\n> await queue.getJobCounts()\n{ waiting: 3, active: 0 }",
  'console.log(await queue.getJobCounts());\n{ waiting: 3, active: 0 }',
  "await redis.lrange('bull:mail:wait', 0, -1);\n// [ '1', '2' ]\n",
  "await redis.zadd('bull:mail:delayed', 6990432092160003, 'a');",
  "const worker = new Worker('mail', send);\nawait worker.run();\nconnect ECONNREFUSED 127.0.0.1:6379",
  "2026-01-30T10:00:00Z await queue.add('a');\n2026-01-30T10:00:01Z done",
  "async def main():\n    await queue.add('a', {})\n    await queue.close()",
  'let me know if the queue is stuck',
  'import the jobs again, then await further orders',
])('leaves %j to the other parsers', (text) => {
  expect(isCode(text)).toBe(false);
});

test('keeps the data in every fixture', () => {
  for (const { text } of FIXTURES) {
    const { paste } = parseInput(text);
    const answered = readPaste(text).replies.filter(({ content }) => content.kind !== 'unanswered');
    if (paste.code) expect(paste.replies).toEqual(expect.arrayContaining(answered));
  }
});

test.each([
  "const worker = new Worker('mail', async (job) => {\n  await send(job.data);\n\njob stalled more than allowable limit",
  "// Error: job stalled more than allowable limit\nconst worker = new Worker('mail', send);\nawait worker.run();",
])('keeps an error that comes with code: %j', (text) => {
  expect(parseInput(text)).toMatchObject({ messages: { messages: [{ id: 'stall-limit' }] }, paste: { code: text } });
});
