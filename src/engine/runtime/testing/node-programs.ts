/** Programs that must print the same in Node, in the runtime and in the lab's built worker. */
import { execFileSync } from 'node:child_process';

export const TIME_ZONE = 'America/New_York';

/** Returns the lines that a program prints in Node. Throws if it exits with an error. */
export const printInNode = (source: string): string[] =>
  execFileSync(process.execPath, [], { input: source, env: { TZ: TIME_ZONE }, encoding: 'utf8' })
    .trimEnd()
    .split('\n');

export const PROGRAMS: Readonly<Record<string, string>> = {
  console: `
    class Job { id = 1n; data = { a: { b: { c: 1 } } }; }
    const loop = { list: Array.from({ length: 120 }, (_, i) => i) }; loop.self = loop;
    console.log(new Job(), loop, new Map([[1, new Set('a')]]), new Date(0), [, -0], Buffer.from('é'), async function f() {});
    console.log(Object.create(null), new Uint8Array(2), /a/g, Symbol('s'), Job, [new Date(NaN)], { get a() { return 1; } });
    console.log('%s %d%% %j %o', 'a', 1.5, { a: 1 }, [1], 'rest'); console.log();
    console.group('group'); console.count(); console.dir({ a: { b: 1 } }, { depth: 0 }); console.groupEnd();
    console.table([{ id: '1', ok: '✅ 日本' }, { id: 2, data: { a: 1, b: 2, c: 3 } }, 5]);
    console.table({ waiting: 1 }); console.table([[1, 2]], ['1']); console.table(new Map([['a', 1]])); console.table([]);
    process.stdout.write('a'); process.stdout.write('b\\nc');`,
  'event loop': `
    import { setTimeout as sleep, setInterval as every } from 'node:timers/promises';
    const race = () => { process.nextTick(console.log, 'tick'); queueMicrotask(() => console.log('microtask')); };
    race();
    await new Promise((done) => setTimeout(() => { setTimeout(done); setImmediate(console.log, 'immediate'); race(); }));
    clearTimeout(+setTimeout(console.log, 1, 'cleared'));
    setInterval(console.log, 1e5, 'unref').unref();
    for await (const value of every(2, 'interval')) { console.log(value); break; }
    await sleep(1e5, 0, { signal: AbortSignal.timeout(5) }).catch((e) => console.log(e.name, e.code, e.cause.name));
    process.on('unhandledRejection', console.log.bind(null, '%s%c')).on('uncaughtException', (e) => console.log(e));
    Promise.reject('rejected'); setTimeout(() => { throw 'thrown'; });
    process.once('beforeExit', () => setTimeout(() => { try { process.exit(0); } finally { console.log('too late'); } }));
    process.on('exit', (code) => console.log('exit', code));`,
  'time zones': `
    for (const args of [[2024, 2, 10, 2, 30], [2024, 10, 3, 1, 30], ['2024-07-01'], ['2024-07-01T09:00'], ['2024-07-01 09:00:01.5'],
      ['July 4, 2024 1:00 PM'], ['2024-07-01T09:00+02:00'], ['2024/01/02'], [0], ['nonsense']]) {
      const date = new Date(...args);
      console.log(date, String(date), date.getDay(), date.getTimezoneOffset(), date.toLocaleString(), date.setHours(30, 5));
    }
    console.log(Intl.DateTimeFormat().resolvedOptions().timeZone, typeof Date(), structuredClone(new Date()) instanceof Date);
    process.env.TZ = 'Asia/Kolkata'; console.log(new Date(0).getMinutes());`,
  'built-in modules': `
    import assert from 'node:assert/strict'; import EventEmitter, { on, once } from 'events';
    import { createHash, createHmac, randomUUID } from 'node:crypto'; import * as util from 'node:util';
    const emitter = new EventEmitter(), all = on(emitter, 'x'), first = once(emitter, 'x');
    emitter.emit('x', 1, 2); emitter.emit('x', 3); emitter.emit('error', 'end');
    try { for await (const args of all) console.log(args, await first); } catch (error) { console.log(error); }
    console.log(createHash('sha256').update('é').digest('base64url'), createHmac('md5', 'k').update('a').digest('hex'));
    console.log(await util.promisify(setTimeout)(1, 'slept'), randomUUID()[14], (await import('node:os')).EOL.length);
    assert.deepEqual({ a: [1] }, { a: [1] }); await assert.rejects(Promise.reject(new TypeError('x')), { message: /x/ });
    for (const check of [() => assert.equal(1, '1'), () => assert.deepEqual([1], [2]), () => assert.throws(() => {})]) {
      try { check(); } catch (error) { console.log(error.name, error.code); }
    }`,
  callbacks: `
    import { randomBytes, randomInt } from 'node:crypto'; import { debuglog, promisify } from 'node:util';
    const bytes = promisify(randomBytes)(16).then((value) => console.log(value.length, Buffer.isBuffer(value)));
    for (let turn = 0; turn < 10; turn++) await new Promise((done) => process.nextTick(done));
    console.log('before the callback'); await bytes;
    console.log(await promisify(randomInt)(1), await promisify(randomInt)(7, 8), randomInt(7, 8), randomBytes(2).length);
    const log = debuglog('app', (faster) => console.log(typeof faster)); console.log('created'); log('a'); log('b');
    try { promisify(undefined); } catch (error) { console.log(error.name, error.code); }
    console.log(randomBytes(3, (error, value) => console.log(error, value.length)));`,
  timingSafeEqual: `
    import { timingSafeEqual } from 'node:crypto';
    const values = [Buffer.from('ab'), Buffer.from('xaby').subarray(1, 3), Buffer.from('ac'), Buffer.from('a'), Uint16Array.of(0x6261),
      Uint8Array.of(97, 98).buffer, new DataView(Uint8Array.of(0, 97, 98).buffer, 1), Buffer.alloc(0), 'ab', [97, 98], undefined];
    for (const a of values) for (const b of values)
      try { console.log(timingSafeEqual(a, b)); } catch (error) { console.log(error.name, error.code, error.message); }`,
  buffers: `
    const token = Buffer.from('hi?>>é').toString('base64url');
    console.log(token, Buffer.from(token, 'base64url').toString(), Buffer.from('é', 'latin1'));
    console.log(Buffer.byteLength('ab'), Buffer.byteLength('é😀'), Buffer.byteLength('ab', 'hex'), Buffer.byteLength(Buffer.alloc(3)));
    const whole = Buffer.alloc(4), part = whole.subarray(1, -1);
    console.log(part.write('ab', 0, 2), whole, part instanceof Buffer, Buffer.concat([part, part]).toString('hex'));`,
  base64url: `
    for (const encoding of ['base64url', 'BASE64URL']) {
      const text = 'aGk_Pj7DqQ', bytes = Buffer.from(text, encoding), target = Buffer.alloc(12);
      console.log(Buffer.isEncoding(encoding), Buffer.byteLength('aGVsbG8', encoding), bytes, bytes.toString(encoding));
      console.log(target.write(text, encoding), target.write(text, 8, encoding), target.write(text, 1, 2, encoding), target);
      console.log(Buffer.alloc(9, text, encoding), target.fill('-_8', 2, encoding), bytes.indexOf('Pz4', encoding));
      console.log(Buffer.from(encoding), target.write(encoding), target, Buffer.isEncoding(encoding + 's'));
    }`,
  syntax: `#!/usr/bin/env node
    console.log(typeof once)
    import { once } from 'node:events'
    const process = (a) => (b) => ({ a, b }), Map = 1
    outer: for (let i = 0; i < 2; i++) for (;;) if (i) break outer; else continue outer
    let n = 0; do n++; while (n < 3); while (n--);
    class A { static #x = 1; f = () => A.#x
      g() { 'use strict'; return new.target } }
    globalThis.shared = '😀'
    export const value = 1
    console.log(process(1)(2), n, new A().f(), shared, typeof import.meta.url, value, Map)`,
  'deep equality': `
    import assert from 'node:assert'; import { isDeepStrictEqual } from 'node:util';
    class Job { id = 1 } class Later extends Date {}
    const cycle = (n) => { const a = { n }; a.self = a; return a; }, symbol = Symbol();
    const create = () => [
      1, '1', 0, -0, NaN, null, undefined, '', [], {}, [1], ['1'], [,], [undefined], { id: 1 }, { id: '1' }, new Job(),
      { id: undefined }, { [symbol]: 1 }, Object.create(null), new Date(0), new Date(1), structuredClone(new Date(0)), new Later(0),
      new Error('a'), new Error('b'), new TypeError('a'), new Error('a', { cause: 1 }), Object.assign(new Error('a'), { code: 1 }),
      /a/, /a/g, new Number(1), new Number(2), new Map([[1, 2], [3, 4]]), new Map([[3, 4], [1, 2]]), new Map([[1, '2'], [3, 4]]),
      new Map([[{ a: 1 }, new Date(0)]]), new Map([[{ a: 1 }, new Date(1)]]), new Set([{}, { a: 1 }]), new Set([{}, {}]), new Set([1]),
      new Set(['1']), Buffer.from('a'), Buffer.from('b'), Uint8Array.of(97), Uint8Array.of(1).buffer, Uint8Array.of(2).buffer,
      new URL('redis://a'), new URL('redis://b'), new WeakMap(), cycle(1), cycle(2), () => {},
    ];
    const checks = [assert.deepEqual, assert.deepStrictEqual, assert.strict.deepEqual, (a, b) => assert(isDeepStrictEqual(a, b))];
    for (const [i, a] of create().entries()) for (const check of checks)
      console.log(i, create().flatMap((b, j) => { try { check(a, b); return j; } catch { return []; } }).join() || 'none');`,
  paths: `
    import path from 'node:path';
    const paths = ['', '.', '..', '/', 'a', '/a', 'a/', '/a/b.c.js', '../a/./b/..', '.env', 'a//b/', '/../a.'];
    for (const a of paths) {
      console.log(JSON.stringify([path.normalize(a), path.dirname(a), path.basename(a, '.js'), path.extname(a), path.parse(a), path.format(path.parse(a))]));
      console.log(paths.map((b) => [path.join(a, b), path.resolve('/', a, b), path.relative('/' + a, '/' + b)]).join(' '));
    }`,
  'a module without imports': `
    process.nextTick(console.log, 'tick'); Promise.resolve('promise').then(console.log);
    const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode('a'));
    await new Promise((done) => setTimeout(done, 5));
    console.log(Buffer.from(digest).toString('hex'), Object.keys(process.memoryUsage()));`,
  'a signal by number': `
    const timer = setTimeout(() => {}, 5000);
    process.on('SIGTERM', (name) => { console.log(name); clearTimeout(timer); }); process.kill(process.pid, 15);`,
  createRequire: `
    import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);
    import { format } from 'node:util';
    console.log(format('require(%s)', require('node:path').sep), { require: 1 });`,
  CommonJS: `
    undeclared = require('node:util').format('%i', 1.5); console.log(undeclared); delete undeclared;
    Promise.resolve('promise').then(console.log); process.nextTick(console.log, 'tick');`,
};
