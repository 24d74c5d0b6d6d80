const { queue } = require('../src/app.js');

beforeEach(() => {
  jest.useFakeTimers();
});

test.each([1, 2])('runs delayed job %i on a new fake clock', async () => {
  const job = await queue.add('reminder', {}, { delay: 1000 });
  await redis.advance(2000);
  expect(await job.getState()).toBe('completed');
});
