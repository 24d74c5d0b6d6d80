type Edit = readonly [before: string, after: string];

/** Fixes that a reader might try, as edits to the starter. */
interface Attempts {
  readonly symptom: RegExp;
  readonly wrong: Readonly<Record<string, readonly [feedback: RegExp, ...Edit[]]>>;
  /** Correct fixes that work differently from the solution. */
  readonly sound: Readonly<Record<string, readonly Edit[]>>;
}

const LONDON = "pattern: '0 11 * * *', tz: 'Europe/London'";
const schedule = (options: string): Edit => ['{ every: DAY, startDate }', `{ ${options} }`];
const key = (value: string): Edit => [
  'callBank({ order, dollars });',
  `callBank({ order, dollars, idempotencyKey: ${value} });`,
];
const beforePaying = (code: string): Edit => ['await callBank(', `${code} await callBank(`];
const release = (code: string): Edit => ['await queue.promoteJobs();', code];
const promoteThen = (code: string): string =>
  `const jobs = await queue.getDelayed(); await queue.promoteJobs(); ${code}`;
const RESTORE_EACH = 'for (const job of jobs) await job.changePriority({ priority: 10 });';
const RESTORE_ALL = 'jobs.map((job) => job.changePriority({ priority: 10 }))';
const BRIEFLY_IN_WAIT = /^During the release at \S+, `P-\d+` \(economy\) was next in the `wait` list.*\(standard\)/;
const cancel = (code: string): Edit => ["await redis.zremrangebyscore('bull:texts:delayed', from, to);", code];
const delay = (value: string): Edit => ['job.delay + 2 * MINUTE', value];
const keep = (value: string): Edit => ['{ count: 3 }', value];
const addIf = (condition: string): Edit => ['await queue.add(', `if (${condition}) await queue.add(`];

export const ATTEMPTS: Readonly<Record<string, Attempts>> = {
  'lunch-menu': {
    symptom: /^On Sun 30 Mar, the menu went out at 12:00 London time/,
    wrong: {
      'a pattern with no time zone': [/12:00/, schedule("pattern: '0 11 * * *'")],
      'starting an hour earlier': [/Fri 28 Mar.* 10:00/, ['setHours(11', 'setHours(10']],
      'a time zone on the interval': [/12:00/, schedule("every: DAY, startDate, tz: 'Europe/London'")],
      'a zone with no daylight saving time': [/12:00/, schedule("pattern: '0 11 * * *', tz: 'Etc/GMT'")],
      'sending at both times': [/2 times/, schedule("pattern: '0 10,11 * * *'")],
      'a limit that outlasts the check': [/^The scheduler has a `limit`/, schedule(`${LONDON}, limit: 7`)],
      'an end date after the check': [
        /^The scheduler has a `limit`/,
        schedule(`${LONDON}, endDate: startDate + 30 * DAY`),
      ],
      'starting the day after tomorrow': [
        /^On Sat 29 Mar, the menu never/,
        schedule(`${LONDON}, startDate: startDate + DAY`),
      ],
      'reading the time in London every hour, with no scheduler': [
        /^After the five days, no scheduler/,
        [
          "await queue.upsertJobScheduler('lunch', schedule, { name: 'send-menu' });",
          `const london = new Intl.DateTimeFormat('en-GB', { timeZone: 'Europe/London', hour: '2-digit' });
          while (true) {
            await new Promise((resolve) => setTimeout(resolve, 3_600_000 - (Date.now() % 3_600_000)));
            if (london.format(Date.now()) === '11') await queue.add('send-menu', {});
          }`,
        ],
      ],
    },
    sound: {
      'keeping the start date': [schedule(`${LONDON}, startDate`)],
    },
  },
  refunds: {
    symptom: /^Order 7731 was owed \$18 and got \$36/,
    wrong: {
      'never retrying': [/7736.*nothing/, beforePaying('if (job.attemptsMade > 0) return;')],
      'a flag set before paying': [/7736.*nothing/, beforePaying("if (await redis.set(job.data.refundId, 1, 'NX'))")],
      'a longer timeout': [/got \$36/, ['replyTo, 5', 'replyTo, 25']],
      'a new key for each attempt': [/got \$36/, key('randomUUID()')],
      'the order and amount as the key': [/7735 was owed \$27 and got \$9/, key('`${order}:${dollars}`')],
      'the job id as the key': [/7735 was owed \$27 and got \$18.*6 orders were underpaid/, key('job.id')],
      'the order and job id as the key': [/^Order 7735 was owed \$27 and got \$18\.$/, key("order + '-' + job.id")],
    },
    sound: {
      'a random key saved with the job, and a longer timeout': [
        beforePaying('if (!job.data.key) await job.updateData({ ...job.data, key: randomUUID() });'),
        key('job.data.key'),
        ['replyTo, 5', 'replyTo, 60'],
      ],
    },
  },
  'express-parcels': {
    symptom: /\(economy\) while `P-116` \(standard\) was waiting/,
    wrong: {
      'a larger priority number': [/was waiting/, ['economy: 10', 'economy: 1000']],
      'ignoring the release': [/not been packed/, release('')],
      'a fixed due time instead of the release': [
        /didn’t start one then/,
        ['setHours(14, 0', 'setHours(8, 30'],
        release(''),
      ],
      'never holding parcels': [/before the release/, ['priority, delay }', 'priority }']],
      'releasing only the first ten': [
        /not been packed/,
        release('for (const job of await queue.getDelayed(0, 9)) await job.promote();'),
      ],
      'restoring each priority after promoteJobs()': [BRIEFLY_IN_WAIT, release(promoteThen(RESTORE_EACH))],
      'restoring all the priorities together': [
        BRIEFLY_IN_WAIT,
        release(promoteThen(`await Promise.all(${RESTORE_ALL});`)),
      ],
      'restoring the priorities without waiting for promoteJobs()': [
        BRIEFLY_IN_WAIT,
        release(`const jobs = await queue.getDelayed(); await Promise.all([queue.promoteJobs(), ...${RESTORE_ALL}]);`),
      ],
      'restoring the priority of whatever is in wait': [
        BRIEFLY_IN_WAIT,
        release(`await queue.promoteJobs(); const jobs = await queue.getWaiting(); ${RESTORE_EACH}`),
      ],
      'resuming the queue before the priorities are restored': [
        BRIEFLY_IN_WAIT,
        release(`await queue.pause(); ${promoteThen('await queue.resume();')} ${RESTORE_EACH}`),
      ],
      'pushing new orders to the front of wait': [
        /\(standard\) while `P-\d+` \(express\)/,
        ['priority, delay }', 'delay, lifo: true }'],
      ],
    },
    sound: {
      'changing each delay to zero': [release('for (const job of await queue.getDelayed()) await job.changeDelay(0);')],
      'pausing the queue until the priorities are restored': [
        release(`await queue.pause(); ${promoteThen(RESTORE_EACH)} await queue.resume();`),
      ],
      'holding the parcels in a list until the release': [
        ['await queue.add(', "if (delay) await redis.rpush('held', parcel); else await queue.add("],
        release(`for (let parcel; (parcel = await redis.lpop('held')); )
          await queue.add('economy', { parcel }, { priority: 10 });`),
      ],
    },
  },
  reminders: {
    symptom: /^The 11:00 reminders never went out/,
    wrong: {
      'not cancelling': [/still went out/, cancel('')],
      'moving the reminders off the hour': [/08:00 reminders were late/, ["'0 * * * *'", "'5 * * * *'"]],
      'removing every offer that is due then': [
        /was not cancelled/,
        cancel(`for (const id of await redis.zrangebyscore('bull:texts:delayed', from, to))
          if (!id.startsWith('repeat:')) await queue.remove(id);`),
      ],
      'removing only the ids': [
        /^The hash `bull:texts:\d+` was left behind/,
        cancel(`for (const job of await queue.getDelayed())
          if (job.data.campaign === campaign) await redis.zrem('bull:texts:delayed', job.id);`),
      ],
    },
    sound: {
      'recording each campaign’s job ids': [
        [
          "await queue.add('offer', { campaign, patient }, { delay });",
          "await redis.sadd(campaign, (await queue.add('offer', { campaign, patient }, { delay })).id);",
        ],
        cancel('for (const id of await redis.smembers(campaign)) await queue.remove(id);'),
      ],
    },
  },
  auction: {
    symptom: /^`lot-17` should have closed at 20:02:00, but it closed at 20:59/,
    wrong: {
      'a delay of two minutes': [/closed at 19:59/, delay('2 * MINUTE')],
      'the closing time as the delay': [/still open/, delay('endsAt')],
      'a formula that only works for the first extension': [
        /`lot-19`/,
        delay('job.timestamp + job.delay + 2 * MINUTE - Date.now()'),
      ],
      'adding the job again with the same id': [
        /closed at 20:00:00/,
        ['await job.changeDelay(job.delay + 2 * MINUTE);', 'await openLot({ lot, endsAt });'],
      ],
    },
    sound: {
      'replacing the job': [
        ['await job.changeDelay(job.delay + 2 * MINUTE);', 'await job.remove(); await openLot({ lot, endsAt });'],
      ],
    },
  },
  'gift-cards': {
    symptom: /For `order-502`, it came 1 min 5 s after the first/,
    wrong: {
      'a slightly larger count': [/second card/, keep('{ count: 10 }')],
      'a much larger count': [/^After two days/, keep('{ count: 1000 }')],
      'too short an age': [/second card/, keep('{ age: 3500 }')],
      'an age in milliseconds': [/^After two days/, keep('{ age: 3_600_000 }')],
      'deduplication without a ttl': [/second card/, ['jobId: order', 'deduplication: { id: order }']],
      'deduplicating by customer': [/did not get/, ['jobId: order', 'deduplication: { id: customer, ttl: 7_200_000 }']],
      'remembering orders in the process': [/second card/, addIf('!globalThis[order] && (globalThis[order] = true)')],
      'remembering orders for ever': [
        /^After two days and ten new orders, `seen`/,
        addIf("await redis.sadd('seen', order)"),
      ],
    },
    sound: {
      'keeping completed jobs for two hours': [keep('{ age: 7200 }')],
      'a deduplication key and no completed jobs': [
        keep('true'),
        ['jobId: order', 'deduplication: { id: order, ttl: 3_600_000 }'],
      ],
    },
  },
};
