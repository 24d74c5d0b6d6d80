/** Uses each tool and practice page in the ways that produce a link or store something. */
import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import { LEVELS } from '#practice/score/levels/levels.ts';
import type { Entries } from '#tests/released/releases.ts';
import { openFigure, shareItem } from '../../e2e/figures.ts';
import { wake } from '../../e2e/fixtures.ts';
import type { Recorder } from './recorder.ts';

/** These cover each type of key, quoting, a script, seeded randomness and a blocking command. */
const COMMANDS = [
  'SET "café key" "two\\nlines" EX 90',
  'SADD colours red green blue',
  'SPOP colours',
  `EVAL "return redis.call('ZADD', KEYS[1], math.random(9), 'job')" 1 lua`,
  'BZPOPMIN none 2',
  'XADD events * job 1',
];
/** Running a program can take this long on a busy machine, in ms. */
const RUN = { timeout: 60_000 };

async function append(editor: Locator, text: string): Promise<void> {
  await editor.press('ControlOrMeta+End');
  await editor.page().keyboard.insertText(text);
}

async function clear(recorder: Recorder, undoLabel: string): Promise<void> {
  await recorder.button('Clear').click();
  await expect(recorder.button(undoLabel)).toBeEnabled();
}

/** The recorder uses reduced motion, so it can only reach a pause between two seconds through a link. */
export async function recordPause(recorder: Recorder): Promise<void> {
  const paused = '/r4-01/sleep-until-the-head/?wake-up=3.add._pause-1-4_2e7._end';
  const figure = await openFigure(recorder.page, 'wake-up', paused);
  await recorder.addLink(await recorder.copyLink(await shareItem(figure, 'Copy link')), 'figure#wake-up');
}

export async function recordPlayground(recorder: Recorder): Promise<void> {
  const { page } = recorder;
  await page.goto('/playground/');
  await wake(page.locator('.playground'));
  const lines = page.locator('.transcript-line');
  for (const command of COMMANDS) {
    const before = await lines.count();
    await page.getByRole('textbox', { name: 'Command' }).fill(command);
    await page.keyboard.press('Enter');
    await expect(lines).toHaveCount(before + 1);
    await recorder.button('Share').click();
    await recorder.addLink(await recorder.copyLink(), '.playground');
  }
  // An anchor takes the session out of the URL, so only sessionStorage can bring it back.
  await expect(page).toHaveURL(recorder.links.at(-1)!.link);
  await page.goto('/playground/#_top');
  const count = await lines.count();
  await recorder.addSession('playground', '.playground');
  await expect(lines).toHaveCount(count);
  await recorder.addSession('playground-replaced', '.playground', () => clear(recorder, 'Restore session'));
}

export async function recordInspector(recorder: Recorder): Promise<void> {
  const { page } = recorder;
  await page.goto('/inspect/');
  for (const sample of ['Partial paste', 'Starved jobs']) {
    await recorder.button(sample).click();
    await expect(page.locator('.inspector-result')).toContainText(
      sample === 'Starved jobs' ? 'digest' : 'reminder',
      RUN,
    );
    // A redacted link would show aliases instead of the names that are recorded from this page.
    await page.getByRole('checkbox', { name: 'Redact ids and data' }).uncheck();
    await recorder.addLink(await recorder.copyLink(), '.inspector');
  }
  await recorder.addSession('inspected', '.inspector');
  await expect(page.locator('.inspector-result')).toContainText('digest', RUN);
  await recorder.addSession('inspected-replaced', '.inspector', () => clear(recorder, 'Restore text'));
}

/** Leaves a draft of an exercise, and passes the first step of Build a queue. */
export async function writeDrafts(recorder: Recorder): Promise<void> {
  const { page } = recorder;
  const editor = page.getByRole('textbox', { name: /^Code of/ });
  await page.goto('/r4-03/zpopmin/');
  await recorder.button('Open the exercise').click();
  await append(editor, '// My first try\n');
  await recorder.button('Check').last().click();
  await expect(page.getByRole('status', { name: 'Result' })).toContainText('Not fixed yet', RUN);

  await page.goto('/build/');
  await editor.fill(readFileSync('src/practice/build/steps/run-later/solution.js', 'utf8'));
  await recorder.button('Check').click();
  await expect(page.getByRole('region', { name: 'Result' })).toContainText('Step 1 passes.', RUN);
}

export async function recordLab(recorder: Recorder): Promise<Entries['lab']> {
  const { page } = recorder;
  await page.goto('/lab/');
  await append(page.getByRole('textbox', { name: /^Code of/ }), "console.log('all added');\n");
  await recorder.button('Run').click();
  await expect(page.locator('[data-lab-state]')).toHaveAttribute('data-lab-state', 'done', RUN);
  await recorder.button('Share').click();
  return { link: await recorder.copyLink(), console: await page.locator('[data-lab-console]').innerText() };
}

/** Solves each level, and checks a formula both with the page's guesses and with a range of the reader's own. */
export async function recordScore(recorder: Recorder): Promise<Entries['score'][]> {
  const { page } = recorder;
  const links: Entries['score'][] = [];
  const field = page.getByRole('textbox', { name: 'score' }).first();
  async function addLink(tab: string, result: string): Promise<void> {
    await expect(page.locator('[data-score-result]')).toHaveAttribute('data-score-result', result, RUN);
    links.push({ link: await recorder.copyLink(), tab, formula: await field.inputValue(), result });
  }
  for (const { id, answer } of [...LEVELS, { id: 'your-own', answer: 'priority * 1e13 + createdAtMs' }]) {
    await page.goto(`/score/#${id}`);
    await expect(page.locator(`#${id}`)).toHaveAttribute('aria-current', 'step');
    await field.fill(answer);
    await addLink(id, 'solved');
  }
  await page.getByRole('link', { name: /for priority/ }).click();
  await page.getByRole('dialog').getByRole('textbox', { name: 'To', exact: true }).fill('1000');
  await page.keyboard.press('Escape');
  await addLink('your-own', 'failed');
  // This only passes in a format that guesses flags.
  await field.fill('(isPremium ? 0 : 1) * 1e13 + Date.now()');
  await addLink('your-own', 'solved');
  // This suggestion only passes in the unit that is saved with it.
  await field.fill('points * 1e10 + (9999999999 - timestamp)');
  await expect(page.locator('[data-score-result]')).toContainText('points', RUN);
  for (const name of ['Confirm the order', 'Use this formula']) await recorder.button(name).click();
  await addLink('your-own', 'solved');
  return links;
}

/** Fills in the capacity calculator, and returns what it saved along with what was typed. */
export async function recordSizing({ page }: Recorder): Promise<Entries['sizing']> {
  const fields = {
    'Jobs per minute': '20/s',
    'Average duration in seconds': '1.5',
    'Acceptable wait in seconds': '2 min',
    'Jobs in the backlog': '50,000',
  };
  await page.goto('/production/capacity/');
  await page.locator('[data-sizing]').scrollIntoViewIfNeeded();
  for (const [name, text] of Object.entries(fields)) await page.getByRole('textbox', { name }).fill(text);
  await page.reload();
  const stored = await page.evaluate(() => sessionStorage.getItem('sizing'));
  if (!stored) throw new Error('The calculator saved nothing under "sizing".');
  return { text: stored.slice(stored.indexOf('\n') + 1), fields };
}

/** Edits a block of commands before and after Reset, and returns what it saved along with what was typed. */
export async function recordBlock({ page }: Recorder): Promise<Entries['blocks']> {
  const path = '/r4-03/fifo-within-a-tier/';
  const key = `commands:${path}:0`;
  const [shown, replaced] = ['SET "café key" 1\nGET "café key"', 'ZADD jobs 1 a'] as const;
  await page.goto(path);
  const block = page.getByRole('group', { name: 'Redis commands' }).first();
  await wake(block);
  await block.getByRole('button', { name: 'Edit and run' }).click();
  await block.getByRole('textbox').fill(replaced);
  await block.getByRole('button', { name: 'Reset' }).click();
  await block.getByRole('textbox').fill(shown);
  await page.reload();
  const stored = await page.evaluate((name) => sessionStorage.getItem(name), key);
  if (!stored) throw new Error(`The block saved nothing under "${key}".`);
  return { path, key, text: stored.slice(stored.indexOf('\n') + 1), commands: [shown, replaced] };
}

/** Changes each preference from its default, and returns the text of the progress file. */
export async function downloadProgress(recorder: Recorder): Promise<string> {
  const { page } = recorder;
  await page.goto('/r4-01/zrangebyscore-promotion/?claim-race=1.finish');
  for (const name of ['Speed: 1×', 'Core path', 'Dark theme']) await recorder.button(name).first().click();
  await page.goto('/');
  const [download] = await Promise.all([page.waitForEvent('download'), recorder.button('Download').click()]);
  return readFileSync(await download.path(), 'utf8');
}
