afterEach(() => jest.resetModules());

test.each([1, 2])(
  'runs a delayed job in copy %i of the application',
  async () => {
    const { queue } = require('../src/app.js');
    const job = await queue.add('reminder', {}, { delay: 1000 });
    await redis.advance(2000);
    expect(await job.getState()).toBe('completed');
  },
  30_000,
);
