interface Entry {
  readonly term: string;
  /** A short definition. Backticks mark code. */
  readonly meaning: string;
}

/** Every term the course defines, by the id that `<Term>` and links to the glossary use. */
export const GLOSSARY = {
  key: {
    term: 'key',
    meaning:
      'The name under which Redis stores one value, such as a string, a list or a sorted set. Redis deletes the key when its list or set becomes empty.',
  },
  command: {
    term: 'command',
    meaning: 'One request to Redis, such as `ZADD delayed 60 report`. Redis runs commands one at a time.',
  },
  reply: {
    term: 'reply',
    meaning: 'What Redis returns for a command: a string, an integer, an array, nil or an error.',
  },
  list: {
    term: 'list',
    meaning:
      'A Redis type that keeps elements in insertion order. You can push and pop at either end, and duplicates are allowed.',
  },
  'sorted-set': {
    term: 'sorted set',
    meaning:
      'A Redis type that holds unique members, each with a score. It is always ordered by score, lowest first, and ties are ordered lexicographically.',
  },
  member: {
    term: 'member',
    meaning: 'A unique string in a sorted set. Adding the same member again updates its score.',
  },
  score: {
    term: 'score',
    meaning:
      'The number that decides a member’s position in a sorted set. It is a 64-bit float, so integers are exact up to 2⁵³.',
  },
  rank: {
    term: 'rank',
    meaning: 'A member’s position in its sorted set, counting from 0.',
  },
  head: {
    term: 'head',
    meaning: 'The member with the smallest score. In a queue, it is the next job to run or to come due.',
  },
  pop: {
    term: 'pop',
    meaning: 'To remove an element and return it in one step, so that no other client can get it too.',
  },
  block: {
    term: 'block',
    meaning:
      'To wait inside Redis until data arrives or a timeout expires. For example, `BZPOPMIN` blocks until there is a member to pop.',
  },
  'byte-order': {
    term: 'lexicographic order',
    meaning:
      'Ordering strings by comparing their bytes from left to right, so `10` sorts before `9`, and `Z` before `a`.',
  },
  'tie-breaker': {
    term: 'tie-breaker',
    meaning: 'A second value that decides the order when the first values are equal.',
  },
  atomic: {
    term: 'atomic',
    meaning:
      'An operation is atomic if no other client’s command can run in the middle of it. Commands and Lua scripts are atomic, but a script that fails is not rolled back.',
  },
  script: {
    term: 'script',
    meaning:
      'A Lua program that Redis runs atomically. It receives keys and arguments, calls commands and returns a reply.',
  },
  transaction: {
    term: 'transaction',
    meaning:
      'A group of commands that Redis queues after `MULTI` and runs atomically on `EXEC`. If one of them fails while it runs, the others still take effect.',
  },
  hash: {
    term: 'hash',
    meaning:
      'A Redis key that holds named fields, like a small object. `HSET` writes a field and `HGET` reads it. BullMQ keeps each job’s data and options in a hash.',
  },
  'hash-tag': {
    term: 'hash tag',
    meaning:
      'The part of a key in braces, such as `mail` in `emq:{mail}:wait`. Redis Cluster stores keys with the same hash tag on the same node.',
  },
  double: {
    term: 'double',
    meaning:
      'A 64-bit floating-point number with 53 bits of precision. It holds every integer up to 2⁵³ exactly, but not every integer above that.',
  },
  'composite-score': {
    term: 'composite score',
    meaning:
      'A score that packs several fields into one number. The most significant field goes in the high bits, so one comparison sorts by all of them.',
  },
  'composite-key': {
    term: 'composite key',
    meaning:
      'A sort key made of several fields, such as priority and then arrival. In a sorted set you can pack it into the score or the member.',
  },
  'logical-clock': {
    term: 'logical clock',
    meaning: 'A counter that records the order of events without measuring time.',
  },
  'skip-list': {
    term: 'skip list',
    meaning:
      'A sorted linked list with extra links that jump ahead. Redis uses one for a large sorted set, so it finds a score or a rank in O(log N).',
  },
  queue: {
    term: 'queue',
    meaning:
      'A named collection of jobs. Its Redis keys share a prefix: the `mail` queue has `emq:mail:wait`, `emq:mail:delayed` and so on.',
  },
  bullmq: {
    term: 'BullMQ',
    meaning: 'A job queue for Node.js that stores its jobs in Redis and moves them with Lua scripts.',
  },
  echomq: {
    term: 'EchoMQ',
    meaning:
      'A job queue for Elixir. Version 1.x, which this course covers, runs a copy of BullMQ’s Lua scripts and uses the same keys and scores. EchoMQ 2 does not.',
  },
  job: {
    term: 'job',
    meaning: 'A unit of work. The queue’s lists and sorted sets hold only its id, and its data is in a separate hash.',
  },
  producer: {
    term: 'producer',
    meaning: 'The code that adds jobs to a queue.',
  },
  worker: {
    term: 'worker',
    meaning: 'A process that takes jobs from a queue and runs them.',
  },
  fifo: {
    term: 'FIFO',
    meaning: 'First in, first out: jobs run in the order they were added.',
  },
  'race-condition': {
    term: 'race condition',
    meaning:
      'A bug that depends on how the steps of concurrent processes interleave, such as two workers reading a job before either removes it.',
  },
  idempotent: {
    term: 'idempotent',
    meaning: 'An operation is idempotent if running it twice has the same effect as running it once.',
  },
  starvation: {
    term: 'starvation',
    meaning: 'A situation in which a job never gets its turn because more urgent jobs keep arriving.',
  },
  'job-scheduler': {
    term: 'job scheduler',
    meaning:
      'BullMQ’s name for a repeating schedule. It stores the time of the next run in the `repeat` set and keeps one pending job at a time.',
  },
  upsert: {
    term: 'upsert',
    meaning: 'To insert something, or update it if it already exists.',
  },
  'delayed-queue': {
    term: 'delayed queue',
    meaning: 'A sorted set of jobs that should run later, scored by their due times.',
  },
  'priority-queue': {
    term: 'priority queue',
    meaning: 'A queue that serves the most urgent job first. In Redis, it is a sorted set scored by priority.',
  },
  'fire-time': {
    term: 'fire-time',
    meaning:
      'A delayed job’s due time: the time it was added plus its delay. For a retry, it is the time the job failed plus its backoff.',
  },
  due: {
    term: 'due',
    meaning: 'A delayed job is due once its delay has elapsed. It still won’t run until a worker looks for it.',
  },
  poll: {
    term: 'poll',
    meaning: 'To check for work at a fixed interval, whether or not there is any.',
  },
  lateness: {
    term: 'lateness',
    meaning: 'The time between a job coming due and a worker taking it.',
  },
  claim: {
    term: 'claim',
    meaning:
      'To take ownership of a job before running it. `ZREM` works as a claim because it returns 1 to the client that removed the job and 0 to everyone else.',
  },
  promote: {
    term: 'promote',
    meaning:
      'To move a job out of the delayed set so that a worker can take it. The job goes to `prioritized` if it has a priority, and to `wait` otherwise.',
  },
  sweep: {
    term: 'sweep',
    meaning:
      'One pass over the delayed set that promotes up to 1,000 due jobs. It runs inside scripts that workers already call.',
  },
  discriminator: {
    term: 'discriminator',
    meaning:
      'The low 12 bits of a delayed score. They act as a tie-breaker, so jobs due in the same millisecond stay in the order they were added.',
  },
  marker: {
    term: 'marker',
    meaning:
      'A small sorted set that an idle BullMQ worker blocks on. When you add a job, BullMQ writes to the marker to wake the worker.',
  },
  'drain-delay': {
    term: 'drain delay',
    meaning:
      'How long an idle worker blocks when there are no delayed jobs. BullMQ’s `drainDelay` option defaults to 5 seconds.',
  },
  'cron-pattern': {
    term: 'cron pattern',
    meaning:
      'A schedule written as five fields: minute, hour, day of the month, month and day of the week. `0 9 * * *` means 09:00 every day. An optional leading field sets the second.',
  },
  dst: {
    term: 'DST',
    meaning: 'Daylight saving time. When the clocks change, a local day usually lasts 23 or 25 hours.',
  },
  interval: {
    term: 'interval',
    meaning: 'A fixed gap between the runs of a schedule. BullMQ’s `every` option sets it in milliseconds.',
  },
  slot: {
    term: 'slot',
    meaning:
      'The time a repeating job is scheduled for. Even if the job starts late, the next slot is calculated from the scheduled time. A hash slot in Redis Cluster is unrelated.',
  },
  concurrency: {
    term: 'concurrency',
    meaning: 'How many jobs one worker runs at the same time. It defaults to 1.',
  },
  retry: {
    term: 'retry',
    meaning: 'Another attempt at a failed job, either immediately or after a backoff.',
  },
  attempt: {
    term: 'attempt',
    meaning:
      'One run of a job. The `attempts` option is the total allowed, including the first, and the job’s `atm` field counts the attempts made so far.',
  },
  backoff: {
    term: 'backoff',
    meaning: 'How long a failed job waits before its next attempt. The wait can be fixed or grow with each failure.',
  },
  jitter: {
    term: 'jitter',
    meaning:
      'Random variation in a backoff, so that jobs that failed together don’t retry together. In BullMQ it is a fraction from 0 to 1, and it only shortens the delay.',
  },
  'thundering-herd': {
    term: 'thundering herd',
    meaning: 'Many clients hitting a service at the same moment and overloading it.',
  },
  failed: {
    term: 'failed',
    meaning: 'The sorted set of jobs that will not be retried, scored by the time of their last failure.',
  },
  tier: {
    term: 'tier',
    meaning:
      'All the jobs with the same priority. Tiers with lower priority numbers run first, and jobs without a priority run ahead of every tier.',
  },
  'arrival-number': {
    term: 'arrival number',
    meaning:
      'A sequence number that a job gets when it enters `prioritized`. It fills the low 32 bits of the score and keeps jobs with the same priority in FIFO order.',
  },
  'arrival-counter': {
    term: 'arrival counter',
    meaning:
      'The queue’s `pc` key, which hands out arrival numbers with `INCR`. It resets when a worker finds `prioritized` empty.',
  },
  wait: {
    term: 'wait',
    meaning: 'The list of ready jobs that have no priority. Workers empty it before they take any prioritized job.',
  },
  active: {
    term: 'active',
    meaning: 'The list of jobs that workers have taken and not yet finished.',
  },
  lock: {
    term: 'lock',
    meaning:
      'A key that indicates a worker is still running a job. The worker renews it regularly, and it expires if the worker stops.',
  },
  stalled: {
    term: 'stalled',
    meaning:
      'An active job is stalled when its lock has expired, usually because its worker crashed or froze. A periodic check moves it back to `wait`.',
  },
  lease: {
    term: 'lease',
    meaning:
      'A claim on a job that expires at a deadline. If the worker does not finish or renew it in time, another worker can take the job.',
  },
  'at-least-once': {
    term: 'at-least-once delivery',
    meaning: 'The guarantee that a crash does not lose a job, although it may cause the job to run more than once.',
  },
  deduplication: {
    term: 'deduplication',
    meaning: 'Ignoring a new job because the queue already has one with the same id or deduplication key.',
  },
  'graceful-shutdown': {
    term: 'graceful shutdown',
    meaning: 'Stopping a worker by letting it finish its active jobs before the process exits.',
  },
  ageing: {
    term: 'ageing',
    meaning: 'Letting a job become more urgent the longer it waits, so that low priorities do not starve.',
  },
  'rate-limit': {
    term: 'rate limit',
    meaning: 'A cap on how many jobs can start in a period of time, shared by all the workers of a queue.',
  },
  retention: {
    term: 'retention',
    meaning: 'How long a queue keeps finished jobs. In BullMQ, you set it with `removeOnComplete` and `removeOnFail`.',
  },
  eviction: {
    term: 'eviction',
    meaning:
      'Deleting keys to make room when Redis reaches `maxmemory`. The eviction policy decides which keys are deleted.',
  },
  oom: {
    term: 'OOM',
    meaning: 'Out of memory. Redis returns this error when it has reached `maxmemory` and cannot evict anything.',
  },
  replica: {
    term: 'replica',
    meaning: 'A Redis server that keeps a copy of another server, called the primary. The copy can lag behind.',
  },
  failover: {
    term: 'failover',
    meaning:
      'Making a replica the new primary after the old one fails. Any writes that had not reached the replica are lost.',
  },
  aof: {
    term: 'AOF',
    meaning: 'The append-only file, a log of writes that Redis replays to restore its data after a restart.',
  },
  backlog: {
    term: 'backlog',
    meaning: 'The jobs that are ready to run but are still waiting for a worker.',
  },
  leaderboard: {
    term: 'leaderboard',
    meaning: 'A ranking of players by points. In Redis, it is a sorted set read in reverse.',
  },
  ttl: {
    term: 'TTL',
    meaning: 'Time to live: how long until Redis deletes a key. `EXPIRE` sets it and `TTL` reads it.',
  },
  'shared-rank': {
    term: 'shared rank',
    meaning:
      'A ranking that gives tied players the same rank and then leaves a gap: 1, 2, 2, 4. It is also called standard competition ranking.',
  },
  'dense-rank': {
    term: 'dense rank',
    meaning: 'A ranking that gives tied players the same rank and leaves no gap: 1, 2, 2, 3.',
  },
} as const satisfies Record<string, Entry>;

export type TermId = keyof typeof GLOSSARY;

/**
 * The entry of a term.
 * @throws {Error} for an id that the glossary does not have
 */
export function glossaryEntry(id: TermId): Entry {
  if (!Object.hasOwn(GLOSSARY, id)) {
    throw new Error(`<Term id="${id}">: the glossary has no such term. It has: ${Object.keys(GLOSSARY).join(', ')}`);
  }
  return GLOSSARY[id];
}

/** The ids of the terms that a page's MDX defines, in its order. */
export function termsIn(mdx: string): string[] {
  return Array.from(mdx.matchAll(/<Term\s+id="([^"]*)"/g), ([, id]) => id!);
}
