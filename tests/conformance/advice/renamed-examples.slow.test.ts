/** A reader copies an example and changes its name to that of their own queue or key. */
import { globSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { FaultyLink } from '../../helpers/faulty-link.ts';
import { BULLMQ_VERSIONS, LivedInQueue } from '../../helpers/lived-in-queue.ts';
import { runProgram } from '../../helpers/run-program.ts';

let app: LivedInQueue, link: FaultyLink;
beforeAll(async () => {
  app = await LivedInQueue.start(BULLMQ_VERSIONS[0].bullmq);
  link = await FaultyLink.start(app.server.socketPath);
});
afterAll(() => link.stop().then(() => app.stop()));

async function expectRefusal(path: string, name: string): Promise<void> {
  const source = readFileSync(path, 'utf8').replace(/'course-[\w-]+'/, `'${name}'`);
  await app.redis.config('RESETSTAT');
  await expect(runProgram(source, link.address.port)).rejects.toMatchObject({
    stdout: '',
    stderr: expect.stringContaining(`Error: Refusing to wipe ${name}.`),
  });
  expect(await app.redis.info('stats')).toContain('total_connections_received:0\r');
}

test.each(globSync('examples/*.js'))('%s refuses before it connects', (path) =>
  expectRefusal(path, readFileSync(path, 'utf8').includes('new Queue(') ? 'mail' : 'board'),
);

test('a real queue whose name starts with “course-” is refused too', () =>
  expectRefusal('examples/health-check.js', 'course-enrolments'));
