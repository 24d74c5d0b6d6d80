import { expect, test } from 'vitest';
import { Inspection } from '#engine/diagnosis/inspection.ts';
import { parseConnection } from '#engine/diagnosis/parse/connection.ts';
import { describeConnection, EMPTY_FORM, prefillForm, type SnapshotForm } from './snapshot-form.ts';

test.each([
  ['', true],
  ['-p 6379', true],
  ['127.0.0.1:6379', true],
  ['cache:6380', true],
  ['redis-cli -h cache -a hunter2 --tls', true],
  ['rediss://app:hunter2@cache:6380/2', true],
  ['hunter2', false],
  ['-h cache hunter2', false],
  ['-h $HOST -p 6380', false],
  ['-p six', false],
  ['-u $REDIS_URL', false],
  ['redis://cache --hunter2', false],
  ['kubectl exec -n prod redis-0', true],
  ['$ docker exec -e REDISCLI_AUTH=hunter2 redis redis-cli -n 2', true],
  ['sudo /usr/bin/redis-cli -n 2', true],
  ['docker exec redis redis-cli -p six', false],
  ['sshpass -p hunter2 ssh prod redis-cli', false],
  ['on-prod redis-cli -n 2', false],
])('describes the connection %j without its password', (text, isUnderstood) => {
  expect(describeConnection(text)).toEqual({ isUnderstood, note: expect.not.stringContaining('hunter2') });
});

const prefill = (form: SnapshotForm, text: string): SnapshotForm =>
  prefillForm(form, new Inspection({ text, pastedAt: 0 }).result());

test.each([
  ['kubectl --kubeconfig ~/"my config" exec pod -- redis-cli -n 2', 'The command uses `kubectl --kubeconfig ~/'],
  ['docker exec redis redis-cli -s ~/r.sock', 'use the full path'],
  ['ssh prod redis-cli', 'Open a shell on that machine'],
])('the form explains a pasted %j', (start, note) => {
  const { connection } = prefill(EMPTY_FORM, `$ ${start} LLEN emq:mail:wait\n3`);
  expect(parseConnection(connection)).toEqual(parseConnection(start));
  expect(describeConnection(connection).note).toContain(note);
});

test('keeps a pasted connection only for the same queue', () => {
  const form = prefill(EMPTY_FORM, 'cache:6380> LLEN emq:mail:wait\n(integer) 3');
  expect(form).toEqual({ name: 'mail', prefix: 'emq', connection: '-h cache -p 6380' });
  expect(prefill(form, '> LLEN emq:mail:wait\n(integer) 3')).toEqual(form);
  expect(prefill(form, '> LLEN emq:video:wait\n(integer) 3').connection).toBe('');
});
