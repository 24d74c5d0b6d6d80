const { queue } = require('../src/app.js');

jest.useFakeTimers();

test.each([1, 2])('runs delayed job %i after the file fakes the timers again', async () => {
  const job = await queue.add('reminder', {}, { delay: 1000 });
  await redis.advance(2000);
  expect(await job.getState()).toBe('completed');
});
