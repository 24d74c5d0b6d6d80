import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { run } from '#engine/runtime/run.ts';
import { findNotes } from './find-notes.ts';

async function notesOn(source, otherTabs = []) {
  const spec = { ...DEFAULT_SETTINGS, duration: 1000, files: [{ name: 'a.js', source }, ...otherTabs] };
  return findNotes(spec, await run(spec));
}

/** The handler's body is on line 4. */
const inHandler = (imports, body) => `import { Queue, Worker } from 'bullmq'; ${imports}
  await new Queue('mail', { connection: {} }).add('a', {});
  new Worker('mail', async (job) => {
    ${body}
  }, { connection: {} });`;

const limit = (path, line) => ({
  level: 'info',
  kind: 'limit',
  text: expect.stringContaining(`Node has \`${path}\`, but the lab doesn’t`),
  place: { line },
});

test.each([
  ['crypto.scryptSync', `import { scryptSync } from 'node:crypto';`, `scryptSync('a', 'b', 8);`],
  ['crypto.scryptSync', `import { scryptSync as derive } from 'crypto';`, `derive('a', 'b', 8);`],
  ['crypto.scryptSync', `import crypto from 'node:crypto';`, `crypto.scryptSync('a', 'b', 8);`],
  ['crypto.scryptSync', `import * as c from 'node:crypto';`, `(0, c.scryptSync)('a', 'b', 8);`],
  ['crypto.scryptSync', `const { scryptSync } = require('crypto');`, `scryptSync('a', 'b', 8);`],
  ['crypto.scrypt', `import { scrypt } from 'crypto'; import util from 'util';`, `await util.promisify(scrypt)();`],
  ['os.loadavg', '', `const [load] = require('os').loadavg();`],
  ['os.loadavg', '', `(await import('node:os')).loadavg();`],
  ['os.constants', `import os from 'os';`, 'return os.constants.signals;'],
  ['os.constants', `import os from 'os';`, 'const { signals } = os.constants;'],
  ['util.types.isProxy', `import { types } from 'util';`, 'types.isProxy(job);'],
  ['process.cpuUsage', '', 'process.cpuUsage();'],
  ['process.cpuUsage', 'const { cpuUsage } = process;', 'cpuUsage();'],
  ['perf_hooks.performance.mark', '', `performance.mark('start');`],
  ['util.MIMEType', `import { MIMEType } from 'util';`, `new MIMEType('text/html');`],
  ['util.MIMEType', `import { MIMEType } from 'util';`, 'class Type extends MIMEType {}'],
])('calls %s a limit of the lab, and not a bug in the handler: %s %s', async (path, imports, body) => {
  expect(await notesOn(inHandler(imports, body))).toMatchObject([limit(path, 4), { level: 'info', kind: 'failure' }]);
});

test.each([
  ['is not caught', `pbkdf2Sync('a');`],
  ['is caught and printed', `try { pbkdf2Sync('a'); } catch (error) { console.error('Failed:', error.message); }`],
])('names the limit if the error %s', async (_, line) => {
  const notes = await notesOn(`import { pbkdf2Sync } from 'node:crypto';\n${line}`);
  expect(notes).toMatchObject([
    { ...limit('crypto.pbkdf2Sync', 2), status: 'The lab doesn’t have crypto.pbkdf2Sync.' },
  ]);
});

test('follows a function that another tab passes on', async () => {
  const helpers = { name: 'keys.js', source: `export const derive = require('crypto').scryptSync;` };
  const [note] = await notesOn(inHandler(`import { derive } from './keys.js';`, 'derive();'), [helpers]);
  expect(note).toMatchObject(limit('crypto.scryptSync', 4));
});

test.each([
  ['a misspelt import', `import { scryptSinc } from 'node:crypto';`, 'scryptSinc();'],
  ['a misspelt method', `import crypto from 'node:crypto';`, 'crypto.scryptsync(); crypto.scryptSync();'],
  ['a misspelt name that is promisified', `import { scrpyt } from 'crypto';`, `require('util').promisify(scrpyt);`],
  ['the wrong module', `import { scryptSync } from 'node:util';`, 'scryptSync();'],
  ['the global crypto, which lacks the function in Node too', '', 'crypto.scryptSync();'],
  ['another object’s method of the same name', `import os from 'os';`, 'job.data.type(); os.type();'],
  ['a property with the same name as an import', `import { type } from 'os';`, 'job.data.user.type; type();'],
  ['a variable that hides the import', `import { sign } from 'crypto';`, 'const { sign } = job.data; sign();'],
  ['a variable that refers to itself', '', 'var { next } = next; next();'],
])('still warns of a bug in the handler for %s', async (_, imports, body) => {
  expect(await notesOn(inHandler(imports, body))).toMatchObject([{ level: 'warning', kind: 'failure' }]);
});

test('says nothing if the program checks for the function first', async () => {
  expect(await notesOn(inHandler(`import os from 'os';`, 'os.loadavg?.(); if (os.freemem) os.freemem();'))).toEqual([]);
});

test.each([
  ['Firefox', 'os.constants.signals', `can't access property "signals", os.constants is undefined`],
  ['Safari', 'os.constants.signals', `undefined is not an object (evaluating 'os.constants.signals')`],
  ['Safari', 'os.type()', `os.type is not a function. (In 'os.type()', 'os.type' is undefined)`],
  ['Safari', 'new os.type()', `undefined is not a constructor (evaluating 'new os.type()')`],
])('recognises the wording of %s for %s', async (_, use, message) => {
  const notes = await notesOn(`import os from 'os'; console.error(${JSON.stringify(message)});\nif (false) ${use};`);
  expect(notes).toMatchObject([limit(/os\.\w+/.exec(use)[0], 2)]);
});
