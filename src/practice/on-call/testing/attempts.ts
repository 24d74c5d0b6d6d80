import { readFileSync } from 'node:fs';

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
const storeKey = (seconds: number): Edit[] => [
  beforePaying(`await redis.set(job.data.refundId, randomUUID(), 'EX', ${seconds}, 'NX');`),
  key('await redis.get(job.data.refundId)'),
];
// The browser tests import this file without Vite, so it can't take the starter from the incident.
const DISPATCH = readFileSync(new URL('../incidents/express-parcels/dispatch.js', import.meta.url), 'utf8');
const RELEASE = /const held = .*\.exec\(\);/s.exec(DISPATCH)![0];
const release = (code: string): Edit => [RELEASE, code];
const pushThen = (code: string): string => `const jobs = await queue.getDelayed(); ${RELEASE} ${code}`;
const HOLD_IN_LIST: Edit = ['await queue.add(', "if (delay) await redis.rpush('held', parcel); else await queue.add("];
const releaseList = (read: string, after: string): Edit =>
  release(`for (let parcel; (parcel = await redis.${read}); ) {
    await queue.add('economy', { parcel }, { jobId: parcel, priority: 10 }); ${after} }`);
const RESTORE_EACH = 'for (const job of jobs) await job.changePriority({ priority: 10 });';
const RESTORE_ALL = 'jobs.map((job) => job.changePriority({ priority: 10 }))';
const BRIEFLY_IN_WAIT = /^During the release at \S+, `P-\d+` \(economy\) was next in the `wait` list.*\(standard\)/;
const cancel = (code: string): Edit => ["await redis.zremrangebyscore('bull:texts:delayed', from, to);", code];
const UPSERT_ALWAYS: Edit = ['if (!scheduler)', 'if (true)'];
const cancelAmong = (jobs: string): Edit =>
  cancel(`for (const job of await ${jobs}) if (job.data.campaign === campaign) await job.remove();`);
const CANCEL = cancelAmong('queue.getDelayed()');
const remind = (options: string): Edit[] => [UPSERT_ALWAYS, CANCEL, ["pattern: '0 * * * *', tz: 'UTC'", options]];
const RESCHEDULE = 'await job.changeDelay(job.data.endsAt - job.timestamp);';
const delay = (value: string): Edit => ['job.data.endsAt - job.timestamp', value];
const FROM_NOW = delay('job.data.endsAt - Date.now()');
const atStart = (code: string): Edit => ['// Requests', `${code}\n// Requests`];
const REPAIR = atStart(
  'for (const job of await queue.getDelayed()) await job.changeDelay(Math.max(0, job.data.endsAt - Date.now()));',
);
const keep = (value: string): Edit => ['{ count: 3 }', value];
const addIf = (condition: string): Edit => ['await queue.add(', `if (${condition}) await queue.add(`];

export const ATTEMPTS: Readonly<Record<string, Attempts>> = {
  'lunch-menu': {
    symptom: /^This is what went out on Tue 1 Apr: a menu at 12:00 London time/,
    wrong: {
      'a pattern with no time zone': [/12:00/, schedule("pattern: '0 11 * * *'")],
      'a pattern that is only right in summer': [/scheduled for Sun 26 Oct.* 10:00/, schedule("pattern: '0 10 * * *'")],
      'a pattern for some months': [/Thu 1 May: no menu/, schedule(LONDON.replace('* * *', '* 3,4,10,11 *'))],
      'a time zone on the interval': [/12:00/, schedule("every: DAY, startDate, tz: 'Europe/London'")],
      'a new id, which leaves the old scheduler running': [/2 menus/, schedule(LONDON), ["'lunch'", "'london'"]],
      'running immediately': [/sent again/, schedule(`${LONDON}, immediately: true`)],
      'a start date that skips a day after a restart': [/Tue 1 Apr: no menu/, schedule(`${LONDON}, startDate`)],
      'a limit that outlasts the check': [/^The scheduler has a `limit`/, schedule(`${LONDON}, limit: 7`)],
    },
    sound: {
      'a new id, after removing the old scheduler': [
        schedule(LONDON),
        ["'lunch'", "'london'"],
        ['const schedule', "await queue.removeJobScheduler('lunch');\nconst schedule"],
      ],
    },
  },
  refunds: {
    symptom: /^Order \d+ was owed \$\d+ and got/,
    wrong: {
      'never retrying': [/7736.*nothing/, beforePaying('if (job.attemptsMade > 0) return;')],
      'a flag set before paying': [/7736.*nothing/, beforePaying("if (await redis.set(job.data.refundId, 1, 'NX'))")],
      'a misspelt command': [
        /A job failed with .* Did you mean `setnx`\?/,
        beforePaying('await redis.setNX(order, 1);'),
      ],
      'a longer timeout': [/overpaid/, ['replyTo, 5', 'replyTo, 25']],
      'a new key for each attempt': [/overpaid/, key('randomUUID()')],
      'the order and amount as the key': [/7735 was owed \$27 and got \$9/, key('`${order}:${dollars}`')],
      'the job id as the key': [/7735 was owed \$27 and got \$18.*underpaid/, key('job.id')],
      'the timestamp as the key': [/7800 was owed \$30 and got \$15/, key('job.timestamp')],
      'keys that are kept in memory': [/7738/, key('(globalThis[job.data.refundId] ??= randomUUID())')],
      'a key that expires before the third attempt': [/^Order 7744/, ...storeKey(120)],
      'a key that expires during an outage': [/^Order 7745/, ...storeKey(600)],
      'a new key for the last attempt': [/^Order 7744/, key('job.data.refundId + (job.attemptsMade === 2)')],
    },
    sound: {
      'a random key that is stored for an hour': storeKey(3600),
      'a long lock and infrequent checks for stalled jobs': [
        key('job.data.refundId'),
        ['refund, { connection', 'refund, { connection, lockDuration: 120_000, stalledInterval: 60_000'],
      ],
      'a rate limit, with several refunds at a time': [
        key('job.data.refundId'),
        ['refund, { connection', 'refund, { connection, concurrency: 3, limiter: { max: 10, duration: 60_000 }'],
      ],
      'retrying inside the handler': [
        [
          'await callBank({ order, dollars });',
          'const pay = () => callBank({ order, dollars, idempotencyKey: job.data.refundId }); await pay().catch(pay);',
        ],
      ],
      'a random key saved with the job, and a longer timeout': [
        beforePaying('if (!job.data.key) await job.updateData({ ...job.data, key: randomUUID() });'),
        key('job.data.key'),
        ['replyTo, 5', 'replyTo, 60'],
      ],
    },
  },
  'express-parcels': {
    symptom: /\(economy\) while `P-\d+` \(standard\) was waiting/,
    wrong: {
      'a larger priority number': [/was waiting/, ['economy: 10', 'economy: 1000']],
      'ignoring the release': [/not been packed/, release('')],
      'never holding parcels': [/before the release/, ['priority, delay }', 'priority }']],
      'releasing only the first hundred': [
        /not been packed/,
        release('for (const job of await queue.getDelayed(0, 99)) await job.promote();'),
      ],
      'restoring each priority after the push': [BRIEFLY_IN_WAIT, release(pushThen(RESTORE_EACH))],
      'restoring the priorities without waiting for the push': [
        BRIEFLY_IN_WAIT,
        release(pushThen(`await Promise.all(${RESTORE_ALL});`).replace('await redis\n', 'redis\n')),
      ],
      'pausing the queue, which a crash leaves with parcels in wait': [
        /was waiting|was next/,
        release(
          `await queue.pause(); ${pushThen(RESTORE_EACH).replace('return;', 'return queue.resume();')} await queue.resume();`,
        ),
      ],
      'popping a held parcel before adding it': [/not been packed/, HOLD_IN_LIST, releaseList("lpop('held')", '')],
      'pushing new orders to the front of wait': [
        /\(standard\) while `P-\d+` \(express\)/,
        ['priority, delay }', 'delay, lifo: true }'],
      ],
    },
    sound: {
      'promoting every delayed job': [release('await queue.promoteJobs();')],
      'changing each delay to zero': [release('for (const job of await queue.getDelayed()) await job.changeDelay(0);')],
      'holding the parcels in a list until the release': [
        HOLD_IN_LIST,
        releaseList("lindex('held', 0)", "await redis.lpop('held');"),
      ],
    },
  },
  reminders: {
    symptom: /^The 15:00 reminders never went out/,
    wrong: {
      'cancelling properly without reviving the schedule': [
        /^The 15:00 reminders never went out\. No scheduler will send [^.]+\.$/,
        CANCEL,
      ],
      'reviving the schedule without changing the cancellation': [/16:00 reminders never/, UPSERT_ALWAYS],
      'catching up at every start': [
        /Before 15:00/,
        UPSERT_ALWAYS,
        CANCEL,
        atStart("await queue.add('reminders', {});"),
      ],
      'a limit that outlasts the check': [/^The scheduler has a `limit`/, ...remind("pattern: '0 * * * *', limit: 12")],
      'an end date': [/^The scheduler has a `limit`/, ...remind("pattern: '0 * * * *', endDate: '2026-01-01'")],
      'a pattern for office hours': [/^No scheduler .* 19:00/, ...remind("pattern: '0 8-18 * * *'")],
      'a pattern for weekdays': [/^No scheduler .* Sat 3 Feb/, ...remind("pattern: '0 * * * 1-5'")],
      'a pattern for some months': [/^No scheduler .* Dec/, ...remind("pattern: '0 * * 1-11 *'")],
      'an interval that drifts': [
        /^Your schedule .* late/,
        ...remind("every: 3_601_000, startDate: '2024-01-30T15:00Z'"),
        ['if (true)', 'if (!scheduler.every)'],
      ],
      'adding only today’s reminders': [
        /^No scheduler/,
        CANCEL,
        atStart(`for (let hour = 15; hour < 24; hour++)
          await queue.add('reminders', {}, { jobId: 'at-' + hour, delay: Math.max(0, new Date().setHours(hour, 0, 0, 0) - Date.now()) });`),
      ],
      'searching the first 100 jobs': [/still went out/, UPSERT_ALWAYS, cancelAmong('queue.getDelayed(0, 99)')],
      'keeping the jobs in memory': [
        /`braces` was cancelled/,
        UPSERT_ALWAYS,
        ["await queue.add('offer'", "(globalThis.jobs ??= [])[globalThis.jobs.length] = await queue.add('offer'"],
        cancelAmong('globalThis.jobs ?? []'),
      ],
      'ids that change when a request is resent': [
        /was not cancelled/,
        UPSERT_ALWAYS,
        CANCEL,
        ['jobId, delay', 'delay'],
      ],
      'removing only the ids': [
        /^The hash `bull:texts:braces-bob` was left behind/,
        UPSERT_ALWAYS,
        cancel(`for (const job of await queue.getDelayed())
          if (job.data.campaign === campaign) await redis.zrem('bull:texts:delayed', job.id);`),
      ],
    },
    sound: {
      'a time zone with daylight saving time': remind("pattern: '0 0 * * * *', tz: 'Europe/London'"),
      'an interval that starts on the hour': [
        ...remind("every: 3_600_000, startDate: '2024-01-30T15:00Z'"),
        ['if (true)', 'if (!scheduler.every)'],
      ],
      'a new scheduler beside the stopped one': [UPSERT_ALWAYS, CANCEL, ["'reminders', hourly", "'hourly', hourly"]],
      'two schedulers that take turns': [
        ...remind("pattern: '0 */2 * * *'"),
        atStart("await queue.upsertJobScheduler('odd', { pattern: '0 1-23/2 * * *' }, { name: 'reminders' });"),
      ],
      'catching up with a scheduler that runs once': [
        UPSERT_ALWAYS,
        CANCEL,
        atStart(
          "if (scheduler.next < Date.now()) await queue.upsertJobScheduler('once', { pattern: '45 * * * *', limit: 1 }, { name: 'reminders' });",
        ),
      ],
      'putting the lost job back': [
        CANCEL,
        atStart(`if (scheduler.next < Date.now())
          await redis.zadd('bull:texts:delayed', scheduler.next * 4096, 'repeat:reminders:' + scheduler.next);`),
      ],
      'upserting at every start, and loading only the jobs that are due then': [
        UPSERT_ALWAYS,
        cancel(`for (const id of await redis.zrangebyscore('bull:texts:delayed', from, to))
          if ((await queue.getJob(id)).data.campaign === campaign) await queue.remove(id);`),
      ],
    },
  },
  auction: {
    symptom: /^`lot-17` should have closed at 20:02:00, but it closed at 20:59/,
    wrong: {
      'no repair': [/^`lot-17`.* before your fix was deployed/, FROM_NOW],
      'repairing only lot 17': [
        /^`lot-18`/,
        FROM_NOW,
        atStart("const job = await queue.getJob('lot-17'); if (await job.isDelayed()) await job.promote();"),
      ],
      'a repair that adds another job': [
        /closed \d+ times/,
        FROM_NOW,
        atStart(`for (const { id, data } of await queue.getDelayed(0, 1))
          if (id < 'lot-19') await queue.add('close', data, { delay: Math.max(0, data.endsAt - Date.now()) });`),
      ],
      'a delay of two minutes': [/`lot-19`/, REPAIR, delay('2 * MINUTE')],
      'a timer in the process': [
        /^`lot-20` should have closed at 20:52:00/,
        REPAIR,
        [
          RESCHEDULE,
          `${RESCHEDULE} clearTimeout(globalThis[lot]);
          globalThis[lot] = setTimeout(() => job.promote(), job.data.endsAt - Date.now());`,
        ],
      ],
      'counting a resent bid again': [/`lot-19`/, REPAIR, FROM_NOW, ['job.data.bidId !== bidId', 'true']],
      'asking for the next request before this one is done': [
        /`lot-19`/,
        REPAIR,
        FROM_NOW,
        ['await (request', 'void (request'],
      ],
      'removing the job and adding it again': [
        /hit an error/,
        REPAIR,
        [
          RESCHEDULE,
          "await job.remove(); await queue.add('close', job.data, { jobId: lot, delay: job.data.endsAt - Date.now() });",
        ],
      ],
    },
    sound: {
      'repairing the two lots by name': [
        FROM_NOW,
        atStart(`for (const id of ['lot-17', 'lot-18']) {
          const job = await queue.getJob(id);
          if (await job.isDelayed()) await job.changeDelay(Math.max(0, job.data.endsAt - Date.now()));
        }`),
      ],
    },
  },
  'gift-cards': {
    symptom: /got a second card/,
    wrong: {
      'an age with a count of 1,000': [/second card/, keep('{ age: 7200, count: 1000 }')],
      'a much larger count': [/^After two days/, keep('{ count: 10_000 }')],
      'too short an age': [/second card/, keep('{ age: 3500 }')],
      'an age in milliseconds': [/^After two days/, keep('{ age: 3_600_000 }')],
      'deduplication without a ttl': [/second card/, ['jobId: order', 'deduplication: { id: order }']],
      'deduplicating by customer': [/did not get/, ['jobId: order', 'deduplication: { id: customer, ttl: 7_200_000 }']],
      'setting a flag before adding the job': [/did not get/, addIf("await redis.set(order, 1, 'EX', 7200, 'NX')")],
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
