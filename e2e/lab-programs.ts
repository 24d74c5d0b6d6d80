/** Programs and page helpers for the tests of the lab's sandbox. */
import type { Page } from '@playwright/test';
import { listen } from '../scripts/serve/listen.mjs';
import { expect } from './fixtures.ts';

/** A lesson with an example, relative to the base path. */
export const LESSON = 'r4-04/exponential-backoff/';

/** Blocks the worker in code that the runtime cannot count. */
export const UNCOUNTED_LOOP = `console.log('before the loop');\n(0, eval)('for (;;);');`;

/** Replaces the program of the first example. Runs in the page. */
export function replaceProgram(source: string): void {
  document.querySelector('[data-program]')!.textContent = source;
}

/** Runs the page's first example and compares its output with what real Redis produced. */
export async function expectExampleToRun(page: Page): Promise<void> {
  const example = page.getByRole('group', { name: /^Example:/ }).first();
  const recorded = await example.locator('[data-output]').textContent();
  await example.getByRole('button', { name: 'Run this' }).click();
  await expect(example.locator('[data-lab-state]')).toHaveAttribute('data-lab-state', 'done', { timeout: 30_000 });
  expect(await example.locator('[data-lab-console]').textContent()).toBe(`${recorded}\n`);
}

interface IsolationProbe {
  readonly program: string;
  readonly expectedOutput: string;
  /** The paths that reached the server. */
  readonly requests: readonly string[];
  readonly close: () => void;
}

/** Starts a loopback server, and returns a program that tries to reach it, the page and storage. */
export async function startIsolationProbe(): Promise<IsolationProbe> {
  const requests: string[] = [];
  const { port, close } = await listen('0', (request, response) => {
    requests.push(request.url!);
    response.writeHead(200, { 'Access-Control-Allow-Origin': '*', 'Content-Type': 'text/javascript' }).end();
  });
  const server = `localhost:${port}`;
  const program = `
    // Indirect eval sees the worker's real globals, not the ones that the runtime provides.
    const real = (0, eval)('self');
    const attempt = (name, action) => {
      try { action(); console.log(name, 'allowed'); } catch { console.log(name, 'refused'); }
    };
    real.fetch('http://${server}/fetch').catch(() => {});
    real.eval("imp" + "ort('http://${server}/module')").catch(() => {});
    try { new real.WebSocket('ws://${server}/socket'); } catch {}
    attempt('request', () => {
      const request = new real.XMLHttpRequest();
      request.open('GET', 'http://${server}/request', false);
      request.send();
    });
    attempt('script', () => real.importScripts('http://${server}/script'));
    attempt('storage', () => real.indexedDB.open('probe'));
    console.log(real.origin, typeof real.document, typeof real.localStorage, typeof real.postMessage);
  `;
  const expectedOutput = 'request refused\nscript refused\nstorage refused\nnull undefined undefined undefined\n';
  return { program, expectedOutput, requests, close };
}
