/** The playground as a reader uses it: by keyboard, by paste, by link, and back again. */
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { membersOf } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';

const PLAYGROUND = '/playground/';

interface Parts {
  readonly root: Locator;
  readonly command: Locator;
  readonly transcript: Locator;
  readonly keys: Locator;
  readonly spoken: Locator;
}

async function partsOf(page: Page): Promise<Parts> {
  const root = page.locator('.playground');
  await wake(root);
  return {
    root,
    command: page.getByRole('textbox', { name: 'Command' }),
    transcript: page.getByRole('region', { name: 'Transcript' }),
    keys: page.getByRole('region', { name: 'Keys' }),
    spoken: page.getByRole('region', { name: 'Commands' }).locator('[role="status"][aria-live="polite"]'),
  };
}

async function open(page: Page, link = '1'): Promise<Parts> {
  await page.goto(`${PLAYGROUND}#${link}`);
  const parts = await partsOf(page);
  if (link === '1') await expect(parts.keys).toContainText('no keys');
  return parts;
}

async function type({ command }: Parts, ...lines: string[]): Promise<void> {
  for (const line of lines) {
    await command.fill(line);
    await command.press('Enter');
    await expect(command).toHaveValue('');
  }
}

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

test('offers to wrap a Lua script in EVAL', async ({ page }) => {
  const { command, transcript } = await open(page);
  await command.fill('local size = redis.call("ZCARD", KEYS[1])\nreturn size + 7');
  await press(page, 'Run');
  await expect(page.getByRole('alert')).toContainText('Lua script');
  await press(page, 'Wrap it in EVAL');
  await expect(command).toBeFocused();
  await expect(command).toHaveValue(/" 1 key1$/);
  await command.press('Enter');
  await expect(transcript).toContainText('(integer) 7');
});

test('explains a rounded score and links to its note', async ({ page }) => {
  const parts = await open(page);
  await type(parts, 'ZADD ranking 9100000000000001 kim');
  await expect(parts.spoken).toContainText('Redis rounds the score 9100000000000001 to 9100000000000000.');
  await expect(parts.transcript.getByRole('link')).toHaveAttribute('href', '/field-notes/rounded-scores/');
  await expect(parts.keys).not.toContainText('due');
});

test('a command is answered, drawn and spoken', { tag: '@quick' }, async ({ page }) => {
  const parts = await open(page);
  await expect(parts.spoken).toBeEmpty();
  await type(parts, 'ZADD jobs 2 b 1 a');
  await expect(parts.transcript).toContainText('ZADD jobs 2 b 1 a');
  await expect(parts.root.locator('[data-wire]')).toHaveText(/ZADD jobs 2 b 1 a\s+\(integer\) 2/);
  await expect(parts.spoken).toHaveText('ZADD jobs 2 b 1 a: (integer) 2');
  expect(await membersOf(parts.root, 'jobs')).toMatchObject([
    { member: 'a', score: '1' },
    { member: 'b', score: '2' },
  ]);
  await type(parts, 'ZINCRBY jobs 5 a', 'LPUSH jobs x');
  await expect(parts.spoken).toContainText('LPUSH jobs x: (error) WRONGTYPE');
  expect((await membersOf(parts.root, 'jobs')).map(({ member }) => member)).toEqual(['b', 'a']);
});

test('every type has its shape', async ({ page }) => {
  const parts = await open(page);
  await type(
    parts,
    'SET s "text \\xff"',
    'RPUSH l a a b',
    'HSET h f v',
    'SADD m x y',
    'XADD x 5-1 job 7',
    'ZADD emq:mail:delayed 6990432092160000 welcome 6990433812480000 backup',
    'ZADD emq:mail:prioritized 8589934593 invoice 4294967298 report',
  );
  await expect(parts.keys.getByRole('group', { name: 's', exact: true })).toContainText('text \\xff');
  expect(await membersOf(parts.root, 'l')).toMatchObject([{ member: 'a' }, { member: 'a' }, { member: 'b' }]);
  await expect(parts.keys.getByRole('list', { name: 'h' })).toHaveText(/f\s*v/);
  await expect(parts.keys.getByRole('list', { name: 'x', exact: true })).toHaveText(/5-1\s*job 7/);
  await expect(parts.keys.getByRole('list', { name: /^emq:mail:prioritized/ })).toContainText('priority 1 · arrival 2');

  const delayed = parts.keys.getByRole('list', { name: /^emq:mail:delayed/ });
  await expect(delayed.locator('[data-head]')).toHaveAttribute('data-member', 'welcome');
  await expect(delayed.locator('[data-due]')).toHaveCount(0);
  await press(page, '+ 1 min');
  await expect(delayed.locator('[data-due]')).toHaveAttribute('data-member', 'welcome');
  await expect(delayed.locator('[data-head]')).toHaveAttribute('data-member', 'backup');
});

test('errors are Redis’ own, HELP comes from the table, a quote that is open stays to be closed', async ({ page }) => {
  const parts = await open(page);
  await type(parts, 'NONSENSE', 'HELP zpopmin', 'BLPOP nothing 0');
  await expect(parts.transcript).toContainText("(error) ERR unknown command 'NONSENSE', with args beginning with:");
  await expect(parts.transcript).toContainText('ZPOPMIN key [count]');
  await expect(parts.transcript).toContainText('BLPOP timed out immediately');
  await parts.command.fill('GET "a');
  await parts.command.press('Enter');
  await expect(page.getByRole('alert')).toHaveText(/Line 1: a closing quote is missing/);
  await expect(parts.command).toHaveValue('GET "a');
});

test('earlier commands come back, and the one half typed is kept', async ({ page }) => {
  const parts = await open(page);
  await type(parts, 'SET a 1', 'GET a');
  await parts.command.fill('half');
  for (const [key, value] of [
    ['ArrowUp', 'GET a'],
    ['ArrowUp', 'SET a 1'],
    ['ArrowUp', 'SET a 1'],
    ['ArrowDown', 'GET a'],
    ['ArrowDown', 'half'],
  ] as const) {
    await parts.command.press(key);
    await expect(parts.command).toHaveValue(value);
  }
});

test('an unsent line survives editing or running an earlier command', async ({ page }) => {
  const parts = await open(page);
  const { command } = parts;
  await type(parts, 'GET a');
  await command.fill('half');
  await command.press('ArrowUp');
  await command.fill('GET ab');
  await command.press('ArrowDown');
  await expect(command).toHaveValue('half');
  await command.press('ArrowUp');
  await expect(command).toHaveValue('GET ab');
  for (const key of ['Enter', 'ArrowUp', 'ArrowUp']) await command.press(key);
  await expect(command).toHaveValue('half');
});

test('Tab completes commands, options and keys, and is no trap', async ({ page }) => {
  const parts = await open(page);
  await type(parts, 'ZADD emq:mail:delayed 1 a');
  await parts.command.fill('zrangeby');
  await parts.command.press('Tab');
  await expect(parts.command).toHaveValue('ZRANGEBY');
  await expect(page.getByRole('group', { name: 'Completions' }).getByRole('button')).toHaveText([
    'ZRANGEBYLEX',
    'ZRANGEBYSCORE',
  ]);
  await press(page, 'ZRANGEBYSCORE');
  await expect(parts.command).toBeFocused();
  await parts.command.press('Tab');
  await expect(parts.command).toHaveValue('ZRANGEBYSCORE emq:mail:delayed ');
  await parts.command.pressSequentially('0 5 wit');
  await parts.command.press('Tab');
  await expect(parts.command).toHaveValue('ZRANGEBYSCORE emq:mail:delayed 0 5 WITHSCORES ');
  await parts.command.press('Tab');
  await expect(parts.command).not.toBeFocused();

  await parts.command.fill('zran');
  await parts.command.press('Escape');
  await parts.command.press('Tab');
  await expect(parts.command).toHaveValue('zran');
  await expect(parts.command).not.toBeFocused();
});

test('a paste of many lines runs them all, a script over several lines too', async ({ page }) => {
  const parts = await open(page);
  const text = `# three jobs\nZADD z 1 a\nZADD z 2 b\n\nEVAL "local n = redis.call('ZCARD', KEYS[1])\nreturn n + 1" 1 z\nGET "open`;
  await page.evaluate((clip) => navigator.clipboard.writeText(clip), text);
  await parts.command.press('Control+V');
  await expect(parts.transcript).toContainText('(integer) 3');
  await expect(parts.spoken).toHaveText(/^Ran 3 commands\. The last was EVAL/);
  await expect(page.getByRole('alert')).toHaveText(/^Line 7: a closing quote is missing/);
  await expect(parts.command).toHaveValue('GET "open');
});

test('keys expire by the clock beside them, which can be typed, moved on, and run', async ({ page }) => {
  const parts = await open(page);
  await type(parts, 'SET a 1 EX 30', 'SET b 1 EX 3600');
  const group = (name: string): Locator => parts.keys.getByRole('group', { name, exact: true });
  await expect(group('a')).toContainText('expires in 30 s');
  await press(page, '+ 1 min');
  await expect(group('a')).toHaveCount(0);
  await press(page, 'Back');
  await expect(group('a')).toBeVisible();

  const clock = page.getByLabel('Server time (UTC)');
  await clock.fill('noon');
  await expect(parts.root).toContainText('Enter a time like 2024-01-30 21:00:00');
  await clock.fill('2024-01-30 22:00:01');
  await expect(parts.keys).toContainText('no keys');
  await clock.fill('1706648400000');
  await expect(parts.keys).toContainText('2 keys');
  await page.getByRole('button', { name: '60× speed' }).click();
  await page.getByRole('button', { name: 'Run the clock' }).click();
  await expect(group('a')).toHaveCount(0);
  await page.getByRole('button', { name: 'Run the clock' }).click();
  await type(parts, 'TTL b');
  await expect(parts.root.locator('[data-wire]')).toHaveText(/\(integer\) \d+/);
});

test('what was done can be taken back and done again', async ({ page }) => {
  const parts = await open(page);
  await type(parts, 'RPUSH l a', 'RPUSH l b', 'DEL l');
  const expectMembers = async (...members: string[]): Promise<void> =>
    expect.poll(async () => (await membersOf(parts.root, 'l')).map(({ member }) => member)).toEqual(members);
  await expect(parts.spoken).toHaveText('DEL l: (integer) 1');
  await expectMembers();
  await press(page, 'Back');
  await expectMembers('a', 'b');
  await press(page, 'Back');
  await expectMembers('a');
  await expect(parts.spoken).toHaveText('Step 1 of 3. RPUSH l a: (integer) 1');
  await press(page, 'Forward');
  await expectMembers('a', 'b');
  await press(page, 'Clear');
  await expect(parts.keys).toContainText('no keys');
  await press(page, 'Restore session');
  await expectMembers('a', 'b');
  await press(page, 'Load example');
  await expect(parts.keys).toContainText('emq:mail:prioritized');
});

for (const presses of [
  ['Clear', 'Load example'],
  ['Load example', 'Clear'],
  ['Load example', 'Load example'],
  ['Clear'],
]) {
  test(`a session can be restored after ${presses.join(', ')} and a reload`, async ({ page }) => {
    const parts = await open(page);
    await type(parts, 'SET mine 1', 'AUTH hunter2');
    for (const name of presses) await press(page, name);
    await expect(parts.spoken).toHaveText(presses.at(-1) === 'Clear' ? 'Session cleared.' : 'Example loaded.');
    await page.reload();
    const restore = page.getByRole('button', { name: 'Restore session' });
    await restore.press('Enter');
    await expect(parts.transcript).toContainText(/SET mine 1.*AUTH hunter2/s);
    await expect(restore).toBeFocused();
    await expect(restore).toBeDisabled();
  });
}

test('loses nothing if the address changes during a reload', async ({ page }) => {
  const parts = await open(page);
  await type(parts, 'SET earlier 1');
  await press(page, 'Clear');
  await type(parts, 'SET first 1');
  await expect(page).toHaveURL(/first/);
  await parts.command.fill('SET second 2');
  // The address is updated shortly after a command, so a quick reload can start before that. This forces the race.
  await page.route(`**${PLAYGROUND}`, async (route) => {
    await page.keyboard.press('Enter');
    await expect.poll(() => page.url()).toContain('second');
    await route.continue();
  });
  await page.reload();
  await expect(parts.transcript).toContainText(/SET first 1.*SET second 2/s);
  await press(page, 'Restore session');
  await expect(parts.transcript).toContainText('SET earlier 1');
});

test('a link survives a reload that comes before the simulator has loaded', async ({ page }) => {
  const release = await holdBack(page, /\/worker-/);
  const parts = await open(page, '3.SET+linked+1._end');
  await page.reload();
  await release();
  await expect(parts.transcript).toContainText('SET linked 1');
});

test('Restore session goes through every session that a press or a link replaced', async ({ page }) => {
  const parts = await open(page);
  await type(parts, 'GET first');
  await press(page, 'Clear');
  await type(parts, 'GET second');
  await expect(page).toHaveURL(/second/);
  await page.goto(`${PLAYGROUND}#3.GET+linked._end`);
  await expect(parts.transcript).toContainText('GET linked');
  for (const key of ['second', 'first', 'linked']) {
    await press(page, 'Restore session');
    await expect(parts.transcript).toContainText(`GET ${key}`);
  }
});

test('a session that is too long for a link outlives a reload, and is gone at the next visit', async ({ page }) => {
  const parts = await open(page);
  const ids = Array.from({ length: 400 }, (_, at) => `${Math.imul(at, 2_654_435_761).toString(36)}-${at}-and-more`);
  await parts.command.fill(`RPUSH long ${ids.join(' ')}`);
  await parts.command.press('Enter');
  await press(page, 'Share');
  await expect(page.getByText('too long for a link')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Copy link' })).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Copy as redis-cli script' })).toBeEnabled();
  await page.reload();
  await expect(parts.keys).toContainText('long');
  await page.goto('/glossary/');
  await page.goto('/playground/');
  await expect(parts.keys).toContainText('emq:mail:prioritized');
});

test('a script is stepped through, the keys as they stood before each line', async ({ page }) => {
  const parts = await open(page);
  const script = `RPUSH wait a b\nEVAL "local job = redis.call('LPOP', KEYS[1])\nredis.call('RPUSH', KEYS[2], job)\nreturn job" 2 wait active\n`;
  await page.evaluate((clip) => navigator.clipboard.writeText(clip), script);
  await parts.command.press('Control+V');
  await press(page, 'Step through the script');
  const stepper = page.getByRole('region', { name: 'Script, line by line' });
  const expectElements = async (key: string, ...elements: string[]): Promise<void> =>
    expect.poll(async () => (await membersOf(parts.root, key)).map(({ member }) => member)).toEqual(elements);
  await expect(stepper.getByRole('status')).toHaveText('Line 1 is next.');
  await expectElements('wait', 'a', 'b');
  await press(page, 'Next command');
  await expect(stepper.getByRole('status')).toHaveText('Line 2 is next. Line 1 sent LPOP wait, which returned "a".');
  await expect(stepper.locator('dt')).toHaveText('job');
  await expectElements('wait', 'b');
  await expectElements('active');
  await press(page, 'Next line');
  await expectElements('active', 'a');
  await press(page, 'Previous line');
  await expectElements('active');
  await expectNoAxeViolations(page);
  await stepper.getByRole('button', { name: 'Close' }).click();
  await expect(stepper).toHaveCount(0);
  await expectElements('active', 'a');
});

/** Commands for the prompt that take long, or would for ever. */
const ENDLESS = 'EVAL "while true do end" 0';

/** Counts the frames that the page draws while a text is not there. @returns how many, once it is */
async function framesUntil(page: Page, text: RegExp, act: () => Promise<void>): Promise<number> {
  const counted = page.evaluate(
    ([source]) =>
      new Promise<number>((resolve) => {
        const wanted = new RegExp(source!);
        let frames = 0;
        const count = (): void => {
          frames += 1;
          requestAnimationFrame(count);
        };
        requestAnimationFrame(count);
        // What comes next may take the text away again before a frame is drawn.
        const playground = document.querySelector('.playground')!;
        new MutationObserver(() => {
          if (wanted.test(playground.textContent)) resolve(frames);
        }).observe(playground, { childList: true, characterData: true, subtree: true });
      }),
    [text.source],
  );
  await act();
  return counted;
}

test('a link of thirty endless scripts stops where its budget ends, and the page answers all the while', async ({
  page,
}) => {
  const parts = await open(page);
  const link = `1${`.${'EVAL+while_20true_20do_20end+0'}`.repeat(30)}`;
  const frames = await framesUntil(page, /Stopped at step/, async () => {
    await page.evaluate((hash) => {
      location.hash = hash;
    }, link);
    // Nobody waits for the scripts: what is typed is there, and completed.
    await parts.command.fill('ZRANGEBYS');
    await parts.command.press('Tab');
    await expect(parts.command).toHaveValue('ZRANGEBYSCORE ');
    await parts.command.fill('PING');
    await parts.command.press('Enter');
    await expect(parts.command).toHaveValue('');
  });
  expect(frames).toBeGreaterThan(3);
  await expect(parts.transcript).toContainText('PONG');
});

test('what is done while a script is fetched waits its turn, in order', async ({ page }) => {
  const arrive = await holdBack(page, /scripting|lua/i);
  const parts = await open(page);
  await type(parts, "EVAL \"return redis.call('SET', KEYS[1], '1', 'EX', '90')\" 1 a");
  await press(page, '+ 1 min');
  await press(page, '+ 1 s');
  await press(page, 'Share');
  await press(page, 'Copy link');
  await press(page, 'Back');
  await type(parts, 'TTL a');
  await expect(parts.transcript).not.toContainText('EVAL');
  await arrive();
  await expect(parts.root.locator('[data-wire]')).toHaveText(/TTL a\s+\(integer\) 90/);
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/\.@1706648461000\._end$/);
});

test('what runs can be stopped; what waited for it is done', async ({ page }) => {
  await holdBack(page, /scripting|lua/i);
  const parts = await open(page);
  const stop = page.getByRole('button', { name: 'Stop' });
  const place = await parts.command.boundingBox();
  await type(parts, 'SET a 1', ENDLESS, 'GET a');
  await expect(stop).toBeVisible();
  expect(await parts.command.boundingBox()).toEqual(place);
  await stop.click();
  await expect(stop).toBeHidden();
  await expect(parts.command).toBeFocused();
  await expect(parts.root.locator('[data-wire]')).toHaveText(/GET a\s+"1"/);
  await expect(parts.transcript).not.toContainText('EVAL');
});

test('scripts that run are stopped where they are, and what was done before is there', async ({ page }) => {
  const parts = await open(page);
  // What runs scripts is here: else it would be waited for, and nothing done yet.
  await type(parts, 'EVAL "return 42" 0');
  await expect(parts.root.locator('[data-wire]')).toHaveText(/\(integer\) 42/);
  await page.evaluate(
    (hash) => {
      const stop = document.querySelector('.prompt-stop')!;
      new MutationObserver((_, observer) => {
        observer.disconnect();
        stop.querySelector('button')!.click();
      }).observe(stop, { attributeFilter: ['data-shown'] });
      location.hash = hash;
    },
    `1.SET+a+1${`.${'EVAL+while_20true_20do_20end+0'}`.repeat(30)}`,
  );
  await expect(page.getByRole('alert')).toHaveText(/^Stopped at step \d+ of 31: you stopped it\.$/);
  await expect(parts.transcript).toContainText('SET a 1');
  await expect(parts.keys).toContainText('1 key');
});

/** Keeps answers to some requests back. @returns what lets them through */
async function holdBack(page: Page, url: RegExp): Promise<() => Promise<void>> {
  const held: (() => Promise<void>)[] = [];
  let isHeld = true;
  await page.route(/_astro\/.*\.js$/, async (route) => {
    if (!isHeld || !url.test(route.request().url())) return route.continue();
    held.push(() => route.continue());
  });
  return async () => {
    isHeld = false;
    for (const release of held) await release();
  };
}

test.describe('code that does not arrive', () => {
  test.use({ expectedFaults: /ERR_FAILED/ });

  test('is told in one line, and trying again does what was asked', async ({ page }) => {
    await page.route(/\/worker-.*\.js$/, (route) => route.abort());
    await page.goto(`${PLAYGROUND}#1.SET+a+1`);
    const parts = await partsOf(page);
    const alert = page.getByRole('alert');
    await expect(alert).toHaveText(/^The simulator failed to load, so commands can’t run\. Try again$/);
    await type(parts, 'GET a');
    await page.unroute(/\/worker-.*\.js$/);
    await alert.getByRole('button', { name: 'Try again' }).click();
    await expect(parts.root.locator('[data-wire]')).toHaveText(/GET a\s+"1"/);
    await expect(alert).toHaveCount(0);
  });

  test('of what runs scripts is told when a script is run', async ({ page }) => {
    await page.route(/(?:scripting|lua).*\.js$/i, (route) => route.abort());
    const parts = await open(page);
    await type(parts, 'EVAL "return 7" 0');
    await expect(page.getByRole('alert')).toContainText('failed to load');
    await page.unroute(/(?:scripting|lua).*\.js$/i);
    await press(page, 'Try again');
    await expect(parts.root.locator('[data-wire]')).toHaveText(/\(integer\) 7/);
  });
});

test('the session is in the link: copied, reloaded, typed by hand, or unreadable', async ({ page, context }) => {
  const parts = await open(page);
  await type(parts, 'SET a "\\xff b" EX 90', 'EVAL "return redis.call(\'INCR\', KEYS[1])" 1 n');
  await press(page, '+ 1 min');
  // The clock is set once what runs scripts has come.
  await expect(parts.keys).toContainText('expires in 30 s');
  const before = { transcript: await parts.transcript.innerText(), keys: await parts.keys.innerText() };
  expect(before.keys).toContain('expires in 30 s');
  await press(page, 'Share');
  await press(page, 'Copy link');
  await expect(page.getByText('Copied')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain('#3.SET+a+_ff_20b+EX+90.');

  const expectSame = async (other: Parts): Promise<void> => {
    await expect(other.keys).toHaveText(before.keys, { useInnerText: true });
    await expect(other.transcript).toHaveText(before.transcript, { useInnerText: true });
  };
  const tab = await context.newPage();
  await tab.goto(link);
  await expectSame(await partsOf(tab));

  await expect(page).toHaveURL(link);
  await page.reload();
  await expectSame(await partsOf(page));

  await page.goto(`${PLAYGROUND}#9.nonsense`);
  await expect(page.getByRole('alert')).toHaveText(
    'This link could not be read: it does not start with a known version. Showing the initial state instead.',
  );
});

test('a block of commands is taken along as it was run', async ({ page }) => {
  await page.goto('/r4-03/fifo-within-a-tier/');
  const block = page.locator('.redis-block').first();
  await wake(block);
  await block.getByRole('button', { name: 'Edit and run' }).click();
  await block.getByLabel('Commands, one per line').fill('SET mine "\\xff"\nGET mine');
  await block.getByRole('button', { name: 'Run', exact: true }).click();
  await block.getByRole('link', { name: 'Open in playground' }).click();
  const { transcript, keys } = await partsOf(page);
  await expect(transcript).toContainText('"\\xff"');
  await expect(keys.getByRole('group', { name: 'mine' })).toBeVisible();
});

test('fits a narrow screen whatever it holds, large enough to touch', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  const parts = await open(page);
  const long = 'a'.repeat(80);
  await type(
    parts,
    `SET ${long} ${long}`,
    `RPUSH l ${long} b`,
    `HSET h ${long} ${long}`,
    `ZADD emq:mail:delayed 6990432092160000 welcome`,
    `ZADD z 1 ${long}`,
    `EVAL "return '${long}'" 0`,
  );
  await press(page, 'Step through the script');
  await expect(page.getByRole('button', { name: 'Next line' })).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  for (const button of await parts.root.getByRole('button').all()) {
    const box = await button.boundingBox();
    expect(Math.min(box!.width, box!.height)).toBeGreaterThanOrEqual(24);
  }
});

test('a set of ten thousand is drawn in part, and says so', async ({ page }) => {
  const parts = await open(page);
  await type(
    parts,
    `EVAL "for i = 1, 10000 do redis.call('ZADD', KEYS[1], i, 'job-' .. i) end return redis.call('ZCARD', KEYS[1])" 1 z`,
  );
  await expect(parts.transcript).toContainText('(integer) 10000');
  await expect(parts.keys).toContainText('sorted set, 10,000 members');
  await expect(parts.keys).toContainText('Showing the first 40 of 10,000.');
  expect((await membersOf(parts.root, 'z')).length).toBe(40);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the start is drawn, nothing pretends to work, and one line says so', async ({ page }) => {
    await page.goto(PLAYGROUND);
    await expect(page.locator('li[data-member="welcome"]')).toBeVisible();
    await expect(page.locator('.transcript')).toContainText('RPUSH emq:mail:wait');
    for (const control of await page.locator('.playground :is(button, input, textarea)').all())
      await expect(control).toBeDisabled();
    await expect(page.locator('.playground noscript p')).toHaveText(/need JavaScript/);
  });
});
