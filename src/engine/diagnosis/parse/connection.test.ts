import { expect, test } from 'vitest';
import { parseConnection } from './connection.ts';
import { readPaste } from './index.ts';

test.each([
  ['', ''],
  ['-p 6380 -h cache --tls -c --raw -r 5', '-h cache -p 6380 -c --tls'],
  ['-a hunter2 -n 2', '-n 2 --askpass'],
  ['-a -h --pass=hunter2', '--askpass'],
  ['-a <password> -h cache', '-h cache --askpass'],
  ['--user app --pass "hunter 2"', '--user app --askpass'],
  [String.raw`--cacert C:\certs\ca.pem --key ./a.key`, String.raw`--cacert C:\certs\ca.pem --key ./a.key`],
  ['-h "$HOST" -p nine', ''],
  ['-h app:hunter2@cache', ''],
  ['cache:6380', '-h cache -p 6380'],
  ['rediss://default:hunter2@cache:6380/2', '-h cache -p 6380 -n 2 --tls --askpass'],
  ['redis://hunter2@cache', '-h cache --askpass'],
  ['redis://app:12&h/u#n@ter@cache', '-h cache --user app --askpass'],
  ['"redis://:hunter 2@cache"', '-h cache --askpass'],
  ['REDIS_URL="redis://[::1]:7000?password=hunter2"', '-h ::1 -p 7000 --askpass'],
  ['REDISCLI_AUTH=hunter2 redis-cli -h cache', '-h cache --askpass'],
  ['--cacert ~/"my certs/ca.pem" --key ~\\a.key', '--cacert ~/my certs/ca.pem --key ~\\a.key'],
  ['docker exec -it redis', 'docker exec redis redis-cli'],
  ['docker exec -it redis /bin/bash', 'docker exec redis redis-cli'],
  ['kubectl exec redis-0 --', 'kubectl exec redis-0 -- redis-cli'],
  ['sudo podman exec -u 999 cache valkey-cli -n 2', 'sudo podman exec -u 999 cache valkey-cli -n 2'],
  ['docker compose -f ~/a.yml exec -T redis redis-cli', 'docker compose -f ~/a.yml exec redis redis-cli'],
  ['docker-compose exec redis redis-cli -a hunter2', 'docker-compose exec redis redis-cli --askpass'],
  ['docker exec -e REDISCLI_AUTH=hunter2 redis-cli redis-cli -p 1', 'docker exec redis-cli redis-cli -p 1 --askpass'],
  [
    'kubectl -n prod --context=x exec -it pod -c redis -- redis-cli -n 2',
    'kubectl -n prod --context x exec pod -c redis -- redis-cli -n 2',
  ],
  ['oc --token hunter2 exec -nprod sts/redis redis-cli', 'oc exec -n prod sts/redis -- redis-cli'],
  ['kubectl exec pod -- env REDISCLI_AUTH=hunter2 redis-cli', 'kubectl exec pod -- redis-cli --askpass'],
  ['ssh $HOST', '… redis-cli'],
  ['ssh prod docker exec redis redis-cli', '… docker exec redis redis-cli'],
  [`kubectl exec pod -- sh -c 'redis-cli -n 2'`, '… redis-cli -n 2'],
  ['kubectl --password hunter2 exec pod -- redis-cli', '… redis-cli'],
  ['docker exec $(docker ps -q) redis-cli', '… redis-cli'],
  ['docker exec "a;b" redis-cli', '… redis-cli'],
  ['DOCKER_HOST=tcp://prod docker exec redis redis-cli', '… redis-cli'],
  ['docker run --rm redis redis-cli -h cache', '… redis-cli -h cache'],
])('parses the connection %j', (text, expected) => {
  expect(parseConnection(text).join(' ')).toBe(expected);
});

test.each([
  ['127.0.0.1:6379> LLEN a:wait', undefined],
  [
    '$ kubectl exec -n shop redis-0 -- redis-cli \\\n  -p 7000 LLEN a:wait',
    'kubectl exec -n shop redis-0 -- redis-cli -p 7000',
  ],
  ['$ redis-cli -h cache --tls\ncache:6379> auth hunter2\nOK\ncache:6379> SELECT 3', '-h cache -n 3 --tls --askpass'],
  ['> SELECT 99\n(error) ERR DB index is out of range', undefined],
  ['redis /run/redis.sock[3]> TIME', '-s /run/redis.sock -n 3'],
  ['$ redis-cli -n 1 LLEN a:wait\n0\n$ redis-cli llen a:wait\n4', undefined],
  ['$ redis-cli -n 1 LLEN a:wait\n0\nThat is all redis-cli shows.', '-n 1'],
  ['1) "run redis-cli -h elsewhere"', undefined],
  ['ada@box:~/docker$ docker exec -it redis redis-cli\n127.0.0.1:6379> SELECT 2', 'docker exec redis redis-cli -n 2'],
  ['PS C:\\app> docker exec redis redis-cli info', 'docker exec redis redis-cli'],
  ['$ docker exec redis redis-cli LLEN a:wait\n0\n$ redis-cli LLEN a:wait\n4', undefined],
  ['$ docker exec app redis-cli\nOCI runtime exec failed: exec: "redis-cli": not found', 'docker exec app redis-cli'],
  ['$ kubectl exec -it pod -- sh\n/data # redis-cli -n 2 LLEN a:wait\n0', '… redis-cli -n 2'],
  ['$ ssh prod\nada@prod:~$ redis-cli LLEN a:wait\n0', '… redis-cli'],
  ['ada@docker ~/ssh $ redis-cli LLEN a:wait\n0', undefined],
])('finds the connection in %j', (text, expected) => {
  expect(readPaste(text).connection?.join(' ')).toBe(expected);
});

test('reads a command that runs in a container named redis-cli', () => {
  expect(readPaste('$ kubectl exec redis-cli -- redis-cli LLEN a:wait\n3')).toMatchObject({
    replies: [{ command: ['LLEN', 'a:wait'] }],
    connection: ['kubectl', 'exec', 'redis-cli', '--', 'redis-cli'],
  });
});
