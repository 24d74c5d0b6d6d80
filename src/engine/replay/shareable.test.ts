import { expect, test } from 'vitest';
import { dataCommands, splitArgs } from '#engine/redis/index.ts';
import { isShareable } from './shareable.ts';

test.each(['ZADD jobs 1 a', 'zadd jobs one a', 'ZADD jobs', 'GET', 'GET a=b', 'SET a=b c'])('shares %s', (line) => {
  expect(isShareable(splitArgs(line)!, dataCommands)).toBe(true);
});

test.each(['hunter2', 'constructor', 'AUTH x', 'echo x', 'TYPE = x', 'set PASSWORD=x', 'dbsize x', '""'])(
  'leaves out %s',
  (line) => expect(isShareable(splitArgs(line)!, dataCommands)).toBe(false),
);
