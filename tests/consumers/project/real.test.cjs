const { describe, test } = require('node:test');
const { setTimeout: wait } = require('node:timers/promises');
const { createRedis } = require('@time-delay-priority/testing');
const bullmq = require('bullmq');
const { Redis } = require('ioredis');
const { NAMES, runScenario } = require('./scenarios.cjs');

// One at a time, because starting all the queues together can block the event loop for longer than a scenario's delays.
describe('under real timers', () => {
  for (const name of NAMES) test(name, () => runScenario(name, { bullmq, Redis, ...createRedis(), wait }));
});
