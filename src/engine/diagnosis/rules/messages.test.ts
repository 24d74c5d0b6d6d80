import { expect, test } from 'vitest';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { CLUSTER } from '../messages/topics/cluster.ts';
import { DISCONNECTION } from '../messages/topics/disconnection.ts';
import { NETWORK } from '../messages/topics/network.ts';
import { SERVER } from '../messages/topics/server.ts';
import type { Diagnosis } from '../diagnosis.ts';

const diagnose = (text: string): Diagnosis[] =>
  diagnoseText(text)
    .subjects.filter(({ kind }) => kind === 'other')
    .flatMap(({ diagnoses }) => diagnoses);

test.each([
  ['hello', ''],
  [
    'Missing lock for job 1\ncould not renew lock for job 2\nOOM command not allowed',
    'problem out-of-memory, problem lock-lost',
  ],
  [
    'Reached the max retries per request limit\nconnect ECONNREFUSED ::1:6379',
    'problem redis-refused, problem retries-exhausted',
  ],
  ['Error: Missing key for job bull:mail:7. isFinished', 'problem awaited-job-missing'],
  ['Error: Missing key for job 7. updateProgress', 'problem job-missing'],
  ['Error: Missing key for job isFinished. moveToFinished', 'problem job-missing'],
  ['Cannot serialise number: must not be NaN or Infinity', 'problem option-not-finite'],
  ['Cannot serialise table: excessively sparse array', ''],
  ['{"failedReason":"job stalled more than allowable limit"}', 'warning stall-limit'],
  ['{"failedReason":"connect ETIMEDOUT"}', 'warning handler-connection'],
  ['IMPORTANT! Eviction policy is volatile-ttl\nmaxmemory_policy:volatile-ttl', 'warning eviction-policy'],
  ['used_memory:100\nmaxmemory:100', 'problem out-of-memory'],
  ['used_memory:95\nmaxmemory:100', 'warning out-of-memory'],
  ['used_memory:100\nmaxmemory:100\nmem_not_counted_for_evict:50', 'note server-info'],
  ['used_memory:100\nmaxmemory:0', 'note server-info'],
  ['errorstat_OOM:count=3', 'warning out-of-memory'],
  ['used_memory:10\nmaxmemory:100\nerrorstat_OOM:count=3', 'note server-info, note out-of-memory'],
  ['used_memory:910000000\nmaxmemory:1000000000\nerrorstat_OOM:count=1', 'warning out-of-memory'],
  ['role:master\nmin_slaves_good_slaves:0', 'problem too-few-replicas'],
  ['role:master\nmin_slaves_good_slaves:1\nerrorstat_NOREPLICAS:count=3', 'warning too-few-replicas'],
  ['role:slave\nmaster_link_status:down', 'problem replica'],
  ['evicted_keys:3', 'warning evicted-keys'],
  ['rdb_last_bgsave_status:err', 'problem save-failed'],
  ['role:slave\nloading:1', 'warning replica, warning loading'],
  ['redis_mode:sentinel', 'warning sentinel'],
  ['connected_clients:30\nmaxclients:30\nrejected_connections:2', 'problem max-clients'],
  ['redis_version:3.0.504', 'warning version-unsupported'],
  ['redis_version:6.0.16', 'warning version-old'],
  ['redis_version:6.2.0', 'note server-info'],
  ['db0:keys=42,expires=1,avg_ttl=0', 'note server-info'],
  ['uptime_in_seconds:20\naof_enabled:0', 'note server-info, note recent-start'],
  ['role:slave\nrole:master', 'note server-info, note conflicting-values'],
  ['id=3 addr=10.0.0.7:5000 idle=9000 flags=N cmd=bzpopmin', 'note client-list'],
  ['id=3 addr=10.0.0.7:5000 idle=9000 flags=b cmd=bzpopmin', 'warning long-blocked-client, note client-list'],
])('diagnoses %j', (text, expected) => {
  expect(
    diagnose(text)
      .map(({ severity, id }) => `${severity} ${id}`)
      .join(', '),
  ).toBe(expected);
});

test.each(Object.entries({ ...SERVER, ...CLUSTER, ...NETWORK, ...DISCONNECTION }))(
  'the advice for %s names BullMQ before using its API',
  (_, { cause, fix }) => {
    for (const text of [cause, fix])
      expect(text.split('BullMQ')[0]).not.toMatch(
        /`(?:queue\.|worker\.|Queue|Worker|removeOn|drainDelay|attempts|\{mail)/,
      );
  },
);

test('says what a policy can evict and recommends noeviction', () => {
  expect(diagnose('maxmemory_policy:volatile-ttl')).toMatchObject([
    { evidence: [expect.stringContaining('locks of running jobs')], fix: expect.stringContaining('noeviction') },
  ]);
});

test('says what a partial INFO shows and what it cannot show', () => {
  expect(diagnose('used_memory:3145728')[0]?.evidence.join(' ')).toMatch(
    /using 3 MB.*policy wasn’t checked.*can’t show/,
  );
});
