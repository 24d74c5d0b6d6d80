/** With deploy/nginx.conf, nginx answers as `npm start` does. */
import { globSync } from 'node:fs';
import { Agent, createServer, request, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { findProgram } from '../../scripts/setup/programs.mjs';
import { site } from '../../scripts/serve/site.ts';
import { FOLDER } from './fixtures.ts';
import { startNginx } from './nginx.ts';

const nginx = findProgram('nginx');
test.skip(!nginx, 'nginx is not installed here');

/** What a browser acts on. An ETag is each server's own. */
const HEADERS = [
  'access-control-allow-origin',
  'cache-control',
  'content-encoding',
  'content-length',
  'content-security-policy',
  'content-type',
  'vary',
  'x-content-type-options',
];

/** What a server answers, in a line for each header. */
async function ask(agent: Agent, socketPath: string, path: string, accepted: string): Promise<string> {
  const { statusCode, headers } = await new Promise<IncomingMessage>((resolve, reject) => {
    const options = { agent, socketPath, path, method: 'HEAD', headers: { 'accept-encoding': accepted } };
    request(options, (response) => resolve(response.resume()))
      .on('error', reject)
      .end();
  });
  const told = statusCode === 301 ? ['location', 'x-content-type-options'] : HEADERS;
  const lines = told.map((name) => `${name}: ${String(headers[name]).replace('; charset', ';charset')}`);
  return [`${path}: ${statusCode}`, ...lines].join('\n');
}

/** Addresses that are no file's. */
const OTHERS = ['r4', 'r4?x=1', 'none', 'r4/none/', '_astro/', 'embed', 'embed/none/', 'index.html.gz'];

for (const [folder, base] of [
  ['dist', ''],
  [FOLDER, '/x'],
] as const) {
  test(`serves ${folder} under ${base}/`, async () => {
    const ours = createServer(site(folder));
    const socketPath = join(tmpdir(), `site-${process.pid}`);
    await new Promise<void>((resolve) => ours.listen(socketPath, resolve));
    const theirs = await startNginx(nginx!, folder, base);

    const files = globSync('**/*.*', { cwd: folder, exclude: ['**/*.{br,gz}'] });
    const paths = [...files, ...files.map((file) => file.replace(/index\.html$/, '')), ...OTHERS];
    const agent = new Agent({ keepAlive: true, maxSockets: 8 });
    const askAll = (server: string): Promise<string[]> =>
      Promise.all([...new Set(paths)].map((path) => ask(agent, server, `${base}/${path}`, theirs.codings)));
    expect(await askAll(theirs.socketPath)).toEqual(await askAll(socketPath));

    agent.destroy();
    await theirs.stop();
    ours.close();
  });
}
