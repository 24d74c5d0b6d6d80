import { expect, test } from 'vitest';
import { quote, toBytes } from '#engine/redis/index.ts';
import { buildSnapshotCommand, buildSnapshotFileCommand } from '../snapshot/command.ts';
import fixture from '../snapshot/fixtures/version-1.txt?raw';
import current from '../snapshot/fixtures/version-2.txt?raw';
import { serialiseSnapshot } from '../snapshot/schema.ts';
import { diagnoseSnapshot, parseSnapshot } from '../testing/take-snapshot.ts';
import { extractSnapshots } from './snapshot.ts';

const raw = fixture.trim();
const snapshot = parseSnapshot(raw);
const target = { name: 'mail', prefix: 'bull' };
const inPod = { ...target, connection: 'kubectl exec redis-0 -- redis-cli'.split(' ') };
const echo = (prompt: string): string => `$ ${buildSnapshotCommand(target).replaceAll('\n', `\n${prompt}`)}`;

test('a stored version 1 snapshot keeps every field and its diagnosis', () => {
  const { server, ...fields } = JSON.parse(raw.replaceAll('{}', '[]')).queueSnapshot;
  const info = {
    used_memory: server.usedMemory,
    maxmemory: server.maxMemory,
    mem_not_counted_for_evict: server.exemptMemory,
    evicted_keys: server.evictedKeys,
    maxmemory_policy: server.policy,
    cluster_enabled: 0,
  };
  expect(snapshot).toEqual({ ...fields, version: 2, info, databases: server.databases });
  expect(diagnoseSnapshot(snapshot)[0]?.id).toBe('paused');
});

test('a stored version 2 snapshot keeps every field', () => {
  const { info, ...fields } = JSON.parse(current.replaceAll('{}', '[]')).queueSnapshot;
  const { info: parsed, ...rest } = parseSnapshot(current);
  expect(rest).toEqual({ ...fields, meta: {} });
  expect(Object.fromEntries(Object.entries(parsed!).map(([name, value]) => [name, String(value)]))).toEqual(info);
});

test.each([
  ['raw', raw],
  ['quoted', quote(toBytes(raw))],
  ['JSON', JSON.stringify(raw)],
  ['serialised', serialiseSnapshot(snapshot)],
])('reads %s output after the command, wrapped at any width', (_, output) => {
  for (let width = 30; width < 130; width += 1) {
    const text = `before\n${echo(['> ', 'quote> ', ''][width % 3]!)}\n${output}\nafter`.replace(
      new RegExp(`.{${width}}`, 'gu'),
      '$& \r\n',
    );
    const { rest, ...found } = extractSnapshots(text);
    expect(found).toEqual({ snapshots: [snapshot], problems: [] });
    expect(rest).toMatch(/^before\s+after$/);
    expect(rest.split('\n')).toHaveLength(text.split('\n').length);
  }
});

test('reads pretty-printed output and several snapshots', () => {
  expect(extractSnapshots(`${JSON.stringify(JSON.parse(raw), null, 2)}\n${raw}`).snapshots).toEqual([
    snapshot,
    snapshot,
  ]);
});

test('leaves an error reply and unrelated text for other parsers', () => {
  const error = '(error) NOAUTH Authentication required.\n$';
  const { rest, problems } = extractSnapshots(`${echo('> ')}\n${error}`);
  expect([rest.trim(), problems]).toEqual([error, []]);
  expect(extractSnapshots(' {"a":1}\r\n')).toEqual({ snapshots: [], problems: [], rest: ' {"a":1}\r\n' });
});

test.each([raw, '(error) NOPERM denied'])('blanks a cut-off echo and stacked prompts (%#)', (reply) => {
  const { rest, problems } = extractSnapshots(`${echo('').slice(0, 4096)}\n> > > ${reply}`);
  expect([rest.trim(), problems]).toEqual([reply === raw ? '' : reply, []]);
});

test.each([
  ['a missing end', raw.slice(0, -40), 'incomplete'],
  ['a missing start', raw.slice(40), 'incomplete'],
  ['a newer version', '{"queueSnapshot":{"version":3}}', 'version 3'],
  ['a missing field', raw.replace('"hasMeta"', '"other"'), '`hasMeta`'],
  ['invalid JSON', raw.replace(',', ',,'), 'damaged'],
  ['the command alone', `${echo('')}\n$ `, 'without its output'],
  ...(['EVAL', 'EVAL_RO'] as const).flatMap((command) => [
    [`the kubectl ${command} command alone`, buildSnapshotCommand(inPod, command), 'without its output'],
    ...(['cmd', 'powershell'] as const).map((shell) => [
      `the kubectl ${command} command for ${shell} alone`,
      buildSnapshotFileCommand(inPod, shell, command)!,
      'without its output',
    ]),
  ]),
  ['the Windows command alone', buildSnapshotFileCommand(target, 'cmd')!, 'without its output'],
])('explains %s', (_, text, message) => {
  expect(extractSnapshots(text)).toMatchObject({
    snapshots: [],
    problems: [{ message: expect.stringContaining(message) }],
  });
});

test('limits the problems reported for repetitive input', () => {
  expect(extractSnapshots('{"queueSnapshot":{queueSnapshot = out}--eval\n'.repeat(20_000)).problems).toHaveLength(20);
});
