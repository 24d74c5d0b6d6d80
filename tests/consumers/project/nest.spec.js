const { BullModule, getQueueToken, Processor, WorkerHost } = require('@nestjs/bullmq');
const { Test } = require('@nestjs/testing');
const { createRedis } = require('@time-delay-priority/testing');

const MONTH = 30 * 86_400_000;

test.each(['host and port', 'connection'])('a module configured by %s runs a delayed job', async (setting) => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'clearImmediate', 'queueMicrotask'] });
  const redis = createRedis();
  const address = { host: 'redis.invalid', port: 6379 };
  redis.intercept(address);
  const connection = setting === 'connection' ? redis.connection : address;
  const send = jest.fn();
  class MailProcessor extends WorkerHost {
    process = send;
  }
  Processor('mail')(MailProcessor);
  const module = await Test.createTestingModule({
    imports: [BullModule.forRoot({ connection }), BullModule.registerQueue({ name: 'mail' })],
    providers: [MailProcessor],
  }).compile();
  await module.init();

  await module.get(getQueueToken('mail')).add('reminder', {}, { delay: MONTH });
  await redis.advance(MONTH - 1000);
  expect(send).not.toHaveBeenCalled();
  await jest.advanceTimersByTimeAsync(2000);
  expect(send).toHaveBeenCalledTimes(1);

  const closing = module.close();
  await jest.advanceTimersByTimeAsync(5000);
  await closing;
  await redis.close();
});
