import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findRedisCli, RealRedis } from '#tests/helpers/real-redis.ts';
import { parseConnection } from '../parse/connection.ts';
import { parseInput } from '../parse/input.ts';
import { shellLine } from '../shell-command.ts';
import { diagnoseText } from '../testing/diagnose-text.ts';
import { shareText } from '../testing/share-text.ts';
import {
  buildSnapshotCommand,
  buildSnapshotFileCommand,
  SNAPSHOT_FILE_NAME,
  SNAPSHOT_SCRIPT,
  type SnapshotTarget,
} from './command.ts';

/** Records its arguments, and runs the client that follows them. Like the real tools, it passes stdin on request. */
const FAKE_TOOL = `#!/bin/sh
printf '%s ' "$@" > "$HOME/arguments"
input=/dev/null
while [ "$1" != redis-cli ]; do
  case $1 in -i | -it | -T) input= ;; esac
  shift
done
shift
[ -z "$input" ] || exec < "$input"
exec redis-cli -s "$HOME/my redis.sock" "$@"
`;

const home = mkdtempSync(join(tmpdir(), 'home-'));
let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
  await real.call('LPUSH', 'bull:mail:wait', '1');
  mkdirSync(join(home, 'bin'));
  for (const tool of ['docker', 'kubectl']) writeFileSync(join(home, 'bin', tool), FAKE_TOOL, { mode: 0o755 });
  symlinkSync(findRedisCli(), join(home, 'bin/redis-cli'));
  symlinkSync(real.socketPath, join(home, 'my redis.sock'));
  writeFileSync(join(home, SNAPSHOT_FILE_NAME), SNAPSHOT_SCRIPT);
});
afterAll(async () => {
  await real.stop();
  rmSync(home, { recursive: true });
});

const isRedis6 = (): boolean => real.name.startsWith('Redis 6');
const targetOf = (typed: string): SnapshotTarget => ({
  prefix: 'bull',
  name: 'mail',
  connection: parseConnection(typed),
});
const ping = (typed: string): string => shellLine(['PING'], parseConnection(typed));
const lastArguments = (): string => readFileSync(join(home, 'arguments'), 'utf8');
const countWaiting = (output: string): number | undefined => parseInput(output).snapshots[0]?.keys.wait?.count;

/** Only the fake tools are on the path. */
function run(line = '', input = ''): string {
  const env = { HOME: home, PATH: join(home, 'bin') };
  return spawnSync('/bin/sh', ['-c', line], { cwd: home, env, input, encoding: 'utf8' }).stdout;
}

test.each([
  '-s ~/"my redis.sock"',
  'docker exec -it redis',
  'docker compose -p exec exec redis redis-cli',
  'kubectl -n prod exec -it pod -c redis -- redis-cli',
])('the snapshot and follow-up commands reach Redis through %j', (typed) => {
  const target = targetOf(typed);
  for (const command of isRedis6() ? (['EVAL'] as const) : (['EVAL', 'EVAL_RO'] as const)) {
    const line = buildSnapshotCommand(target, command);
    const transcript = `$ ${line}\n${run(line)}`;
    expect(countWaiting(transcript)).toBe(1);
    expect(parseInput(transcript).paste).toMatchObject({ connection: target.connection, problems: [] });
  }
  expect(run(shellLine(['LLEN', 'bull:mail:wait'], target.connection))).toBe('1\n');
});

test('kubectl’s arguments, which travel in a URL, don’t include the script', () => {
  run(buildSnapshotCommand(targetOf('kubectl exec pod')));
  expect(lastArguments()).toBe('exec -i pod -- redis-cli -X script EVAL_RO script 1 bull:mail:meta ');
});

test('a container gets a terminal only to ask for a password', async () => {
  await real.call('ACL', 'SETUSER', 'app', 'on', '>hunter2', '~*', '+@all');
  const target = targetOf('kubectl exec pod -- redis-cli --user app -a hunter2');
  expect(countWaiting(run(buildSnapshotCommand(target, 'EVAL'), 'hunter2\n'))).toBe(1);
  expect(lastArguments()).toMatch(/^exec -it pod -- redis-cli --user app --askpass EVAL /);
  expect(buildSnapshotFileCommand(target, 'cmd')).toBeUndefined();
  expect(ping('docker exec -it redis')).toBe('docker exec redis redis-cli PING');
  expect(ping('docker-compose exec redis')).toBe('docker-compose exec -T redis redis-cli PING');
  expect(ping('docker compose exec -T redis redis-cli -a x')).toBe(
    'docker compose exec redis redis-cli --askpass PING',
  );
});

test('the Windows commands send the script to a container', () => {
  const target = targetOf('docker exec redis');
  // This line means the same in sh.
  expect(countWaiting(run(buildSnapshotFileCommand(target, 'cmd', isRedis6() ? 'EVAL' : 'EVAL_RO')))).toBe(1);
  expect(buildSnapshotFileCommand(target, 'powershell')).toMatch(/^Get-Content -Raw \S+ \| docker exec -i redis /);
});

test('`~/` is expanded in a path, but not in a key', () => {
  const target = { ...targetOf('--cacert "~/my ca.pem"'), prefix: '~/a' };
  expect(buildSnapshotFileCommand(target, 'powershell')).toMatch(/ "\$HOME\/my ca.pem" .* '~\/a:mail:meta'$/);
  expect(buildSnapshotFileCommand(target, 'cmd')).toMatch(/ "%USERPROFILE%\/my ca.pem" .* "~\/a:mail:meta"$/);
  expect(shellLine(['GET', '~/a'], target.connection)).toBe("redis-cli --cacert ~/'my ca.pem' GET '~/a'");
});

test('a follow-up command says where to run it if the wrapper was lost', () => {
  expect(ping('ssh prod redis-cli -n 2')).toMatch(/^redis-cli -n 2 PING # run this on/);
});

test('`--eval` needs write permission for the meta key, and the inline command does not', async ({ skip }) => {
  skip(isRedis6(), 'Read-only key permissions need Redis 7.');
  await real.call(...'ACL SETUSER reader on >pw %R~* +@read +@scripting +time +info'.split(' '));
  const target = targetOf(`-s ${real.socketPath} --user reader --askpass`);
  const withEval = (): string => run(buildSnapshotFileCommand(target, 'cmd'), 'pw\n');
  expect(countWaiting(run(buildSnapshotCommand(target), 'pw\n'))).toBe(1);
  expect(withEval()).toContain('NOPERM');
  await real.call('ACL', 'SETUSER', 'reader', '%RW~bull:mail:meta');
  expect(countWaiting(withEval())).toBe(1);
});

/** Takes a snapshot of database 2, where the queue has three jobs instead of one, and includes what went to stderr. */
function snapshotDatabase2(options: string) {
  run(
    `redis-cli -s ${real.socketPath} -n 2 DEL bull:mail:wait; redis-cli -s ${real.socketPath} -n 2 LPUSH bull:mail:wait 1 2 3`,
  );
  const line = buildSnapshotCommand(targetOf(`-s ${real.socketPath} -n 2 ${options}`), isRedis6() ? 'EVAL' : 'EVAL_RO');
  return { line, output: run(`${line} 2>&1`, 'pw\n') };
}

test('the documented ACL rules can read another database', async ({ skip }) => {
  skip(isRedis6(), 'Read-only key permissions need Redis 7.');
  const [, rules] = /ACL rules `([^`]+)`/.exec(readFileSync('docs/using/snapshot.md', 'utf8'));
  await real.call('ACL', 'SETUSER', 'documented', 'on', '>pw', ...rules.split(' '));
  expect(countWaiting(snapshotDatabase2('--user documented --askpass').output)).toBe(3);
});

test('says first that a snapshot came from database 0 when SELECT was refused', async ({ skip }) => {
  skip(isRedis6(), 'Read-only key permissions need Redis 7.');
  await real.call(...'ACL SETUSER no-select on >pw %R~* +@read +@scripting +time +info'.split(' '));
  const { line, output } = snapshotDatabase2('--user no-select --askpass');
  expect(countWaiting(output)).toBe(1);
  const [error, snapshot] = output.trim().split('\n').slice(-2);
  const missingQueue = run(buildSnapshotCommand({ ...targetOf(`-s ${real.socketPath}`), name: 'missing' }));
  for (const paste of [
    output,
    `$ ${line}\n${output}`,
    `$ ${line}\nPlease input password: **\n${error}\n${snapshot}\n$ `,
    `${snapshot}\r\n${error}\r\n`,
    `Defaulted container "redis" out of: redis, metrics\n${error}\n${missingQueue}`,
    `SELECT 99 failed: ERR DB index is out of range\n${missingQueue}`,
    `$ redis-cli -n 2 ZRANGE bull:mail:delayed 0 -1\n${error}\n(empty array)`,
    await shareText(`${error}\n${missingQueue}`, 'paste', true),
  ])
    expect(diagnoseText(paste).headline).toBe(
      'The snapshot or reply came from database 0, not the one that you chose.',
    );
});

test.each(['WRONGPASS invalid username-password pair', 'ERR Client sent AUTH, but no password is set'])(
  'does not assume that “%s” came from redis-cli',
  (error) => {
    expect(JSON.stringify(diagnoseText(`ReplyError: ${error}`).subjects)).toContain('If this came from `redis-cli`, ');
  },
);

test.for(['--askpass', '--user nobody --askpass'])(
  'says that %s read database 0 when AUTH was refused',
  (options, { skip }) => {
    skip(isRedis6(), 'Only checked with redis-cli 7.');
    const { output } = snapshotDatabase2(options);
    expect(countWaiting(output)).toBe(1);
    expect(JSON.stringify(diagnoseText(output).subjects)).toContain('any output came from database 0');
  },
);

test('does not mistake an SQL health check for redis-cli', () => {
  expect(diagnoseText('SELECT 1 failed: error: connection terminated').headline).not.toContain('database 0');
});
