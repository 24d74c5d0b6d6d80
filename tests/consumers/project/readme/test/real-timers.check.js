const { queue } = require('../src/app.js');

afterEach(() => jest.useRealTimers());

test('runs a delayed job', async () => {
  const job = await queue.add('reminder', {}, { delay: 1000 });
  await redis.advance(2000);
  expect(await job.getState()).toBe('completed');
});
