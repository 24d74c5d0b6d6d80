import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { greatest } from 'd3-array';
import { MESSAGES } from '#engine/diagnosis/messages/table.ts';
import { LESSONS } from '#site/course-map.ts';
import { SearchEngine } from '#site/search/engine.ts';
import type { Topic } from '#site/search/sections.ts';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { QUERIES, REWORDINGS, SYMPTOM_QUERIES } from './search-queries.ts';

test('puts an expected page in the top three for nine in ten queries', () => {
  const engine = new SearchEngine(JSON.parse(readFileSync('dist/search.json', 'utf8')) as Topic[]);
  const queries = Object.entries(QUERIES);
  const missed = queries.filter(
    ([query, expected]) =>
      !engine
        .search(query)
        .results.slice(0, 3)
        .some(({ topic }) => expected.test(topic.sections[0]!.url)),
  );
  expect(missed.length / queries.length, missed.join('\n')).toBeLessThanOrEqual(0.1);
});

test('a lesson’s number finds it first, in either case and with or without the R', () => {
  const engine = new SearchEngine(JSON.parse(readFileSync('dist/search.json', 'utf8')) as Topic[]);
  expect(LESSONS.map(({ code }) => code)).toContain('R4.03.2');
  for (const { code, url } of LESSONS) {
    for (const query of [code, code.toLowerCase(), ` ${code.slice(1)} `]) {
      const { results, unknown } = engine.search(query);
      expect([results[0]?.section.url, unknown], query).toEqual([url, []]);
    }
  }
  expect(engine.search('BullMQ 4').results[0].section.url).not.toBe('/r4/');
});

test('the lesson on capacity comes first for questions about sizing', () => {
  const engine = new SearchEngine(JSON.parse(readFileSync('dist/search.json', 'utf8')) as Topic[]);
  for (const query of ['how many workers', 'what concurrency'])
    expect(engine.search(query).results[0]?.section.url, query).toMatch(QUERIES[query]!);
});

test('the first result for each of these problems is its explanation', () => {
  const engine = new SearchEngine(JSON.parse(readFileSync('dist/search.json', 'utf8')) as Topic[]);
  const expected = {
    'completed job deleted before its age': '/field-notes/mixed-retention/',
    'parent job delay does not delay children': '/field-notes/flow-delay/',
    'waitUntilFinished never resolves': '/field-notes/wait-until-finished/',
    'worker close never returns when redis is down': '/field-notes/close-hangs/',
    'keyPrefix missing key for job': '/field-notes/key-prefix/',
    'Command timed out': '/field-notes/command-timed-out/',
    'removeOnComplete not working': '/field-notes/retention-not-working/',
    'removeRepeatable not working': '/field-notes/schedule-wont-go-away/',
    'removeRepeatable does not remove my job': '/field-notes/schedule-wont-go-away/',
    'opts.priority is stale after changePriority': '/field-notes/to-the-back-of-its-tier/',
    'job ignores its delay': '/field-notes/the-workers-clock/',
    'my limiter allows 20 a minute but only 4 jobs run': '/field-notes/rate-limit-429/',
    'Retry-After': '/field-notes/rate-limit-429/',
    'retry after header': '/field-notes/rate-limit-429/',
    'Retry does not work with flows': '/field-notes/backoff-never-runs/',
    moveToFailed: '/field-notes/completed-by-hand/',
    'wrong score': '/field-notes/rounded-scores/',
    'wrong kind of value': '/field-notes/keys-in-another-order/',
    pipeline: '/r4-01/zrangebyscore-promotion/#read-and-claim-in-one-lua-script',
    'zremrangebyscore loses jobs': '/r4-01/zrangebyscore-promotion/#read-and-claim-in-one-lua-script',
    'How do I leave a gap between jobs?': '/field-notes/same-delay/',
    'How do I run a job on a specific date?': '/field-notes/specific-date/',
    'schedule a job for a specific time': '/field-notes/specific-date/',
    'Bad data format in input': '/field-notes/specific-date/',
    'delay between retries': '/r4-04/',
    'cron overlap jobId': '/r4-02/start-to-start/#why-runs-overlap',
    'cron job runs every second': '/r4-02/cron-or-interval/#a-cron-job-runs-every-second',
    'getWaiting returns empty': '/r4-03/zpopmin/#getwaiting-misses-jobs-that-have-a-priority',
    sentinel: '/production/connections/#in-your-code',
    teach: '/teach/',
    tour: '/tour/',
    'unknown backoff strategy error': '/r4-04/exponential-backoff/#why-your-backoff-is-not-working',
  };
  const found = Object.keys(expected).map((query) => [query, engine.search(query).results[0]?.section.url]);
  expect(Object.fromEntries(found)).toEqual(expected);
});

test('puts the answer to each of these questions in the top three', () => {
  const engine = new SearchEngine(JSON.parse(readFileSync('dist/search.json', 'utf8')) as Topic[]);
  for (const [query, url] of [
    ['job scheduled in the past', '/field-notes/specific-date/'],
    ['drain does not remove delayed jobs', '/field-notes/busy/#delete-many-delayed-jobs'],
  ]) {
    const urls = engine.search(query).results.map(({ section }) => section.url);
    expect(urls.slice(0, 3), query).toContain(url);
  }
});

test('puts the same page in the top three however a question is worded', () => {
  const engine = new SearchEngine(JSON.parse(readFileSync('dist/search.json', 'utf8')) as Topic[]);
  for (const [path, queries] of Object.entries(REWORDINGS)) {
    for (const query of queries) {
      const paths = engine.search(query).results.map(({ section }) => section.url.split('#')[0]);
      expect.soft(paths.slice(0, 3), query).toContain(path);
    }
  }
});

test('a query that only names a subject finds its lesson first, and a symptom still finds its note', () => {
  const engine = new SearchEngine(JSON.parse(readFileSync('dist/search.json', 'utf8')) as Topic[]);
  const expected = {
    'delayed jobs': '/r4-01/',
    'BullMQ delay': '/r4-01/',
    priority: '/r4-03/',
    'job priorities': '/r4-03/',
    cron: '/r4-02/cron-or-interval/',
    retry: '/r4-04/',
    Retries: '/r4-04/',
    'what is a stalled job?': '/production/stalled-jobs/',
    'priority not working': '/field-notes/no-priority-first/',
    'delayed jobs stuck': '/field-notes/nobody-fires/',
  };
  const found = Object.keys(expected).map((query) => [query, engine.search(query).results[0]?.section.url]);
  expect(Object.fromEntries(found)).toEqual(expected);
});

test('the first result for each method or option name contains that name', () => {
  const topics = JSON.parse(readFileSync('dist/search.json', 'utf8')) as Topic[];
  const engine = new SearchEngine(topics);
  const prose = topics.flatMap(({ sections }) => sections.map(({ text }) => text)).join(' ');
  const names = [...new Set(prose.match(/\b[a-z]+[A-Z]\w+/g))];
  expect(names).toContain('moveToDelayed');
  const missed = names.filter((name) => {
    const { section } = engine.search(`queue.${name}()`).results[0] ?? {};
    return !JSON.stringify(section ?? '')
      .toLowerCase()
      .includes(name.toLowerCase());
  });
  expect(missed).toEqual([]);
});

test('loads on demand, works by keyboard and treats the query as text', { tag: '@quick' }, async ({ page }) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(new URL(request.url()).pathname));
  await page.goto('/');
  expect(requests).not.toContain('/search.json');
  await page.keyboard.press('/');
  const dialog = page.getByRole('dialog', { name: 'Search the course' });
  await page.keyboard.type('<marquee>');
  await expect(dialog.getByRole('status')).toHaveText('Nothing matches “marquee”.');
  await dialog.getByRole('textbox').fill('ZPOPMIN');
  await page.keyboard.press('ArrowDown');
  await expect(dialog.getByRole('link').first()).toBeFocused();
  await expectNoAxeViolations(page);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/r4-03.zpopmin/);
});

async function expectFirst(page: Page, cases: readonly (readonly [text: string, url: string])[]): Promise<void> {
  await page.goto('/');
  await page.keyboard.press('/');
  const dialog = page.getByRole('dialog', { name: 'Search the course' });
  for (const [text, url] of cases) {
    await dialog.getByRole('textbox').clear();
    await expect(dialog.getByRole('link')).toHaveCount(0);
    await dialog.getByRole('textbox').fill(text);
    await expect(dialog.getByRole('link').first(), text.slice(-200)).toHaveAttribute('href', url);
  }
}

const plain = (text: string): string => text.replaceAll('`', '');

test.describe('a pasted error', () => {
  const LOCK_ERROR = 'Error: Missing lock for job 14. moveToFinished';
  const LOCKS = '/production/stalled-jobs/#could-not-renew-lock-and-missing-lock-for-job';
  const STACK = '\n    at Scripts.finishedErrors (/srv/node_modules/bullmq/dist/cjs/classes/scripts.js:272:24)';

  // The whole table takes minutes, which would time out on a slow machine.
  const BATCHES = 5;
  for (let batch = 0; batch < BATCHES; batch += 1) {
    test(`comes first and leads to its answer, for every entry in batch ${batch + 1} of the inspector’s table`, async ({
      page,
    }) => {
      test.slow();
      const entries = Object.values(MESSAGES).filter((_, index) => index % BATCHES === batch);
      const dialog = page.getByRole('dialog', { name: 'Search the course' });
      const match = page.getByRole('list', { name: 'Matches' }).getByRole('listitem').first();
      await page.goto('/field-notes/');
      for (const { patterns, lesson, title, cause, fix } of entries) {
        await page.getByRole('button', { name: 'Search', exact: true }).click();
        await dialog.getByRole('textbox').fill(patterns[0].replace('^', '').replaceAll(/[…#]/g, '7') + STACK);
        const result = dialog.getByRole('link').first();
        await expect(result, patterns[0]).toHaveText(plain(title));
        const opensLesson = (await result.getAttribute('href')) === lesson;
        await result.click();
        if (opensLesson) {
          await expect(page).toHaveURL(lesson);
          const longestPart = greatest(
            patterns[0].replace(/^\^?(?:Error: )?/, '').split(/[…#]/),
            (part) => part.length,
          )!;
          const quotation = new RegExp(longestPart.match(/\w+/g)!.join('\\W+'), 'i');
          await expect(page.getByRole('main'), patterns[0]).toContainText(quotation, { useInnerText: true });
          await page.goto('/field-notes/');
        } else {
          await expect(match, patterns[0]).toContainText(plain(`${cause} ${fix}`));
          await expect(match, patterns[0]).toBeInViewport();
        }
      }
    });
  }

  test('opens its answer from another page without the pasted text, and gives way to typing', async ({ page }) => {
    const filter = page.getByRole('search', { name: 'Field notes' });
    const match = filter.getByRole('listitem').first();
    await page.setViewportSize({ width: 390, height: 664 });
    await expectFirst(page, [
      ['Error: getaddrinfo ENOTFOUND db.example.com', '/field-notes/#error=getaddrinfo%20ENOTFOUND'],
    ]);
    await page.keyboard.press('Enter');
    await expect(match).toContainText(MESSAGES['unknown-host'].title);
    await expect(match).toBeFocused();
    await expect(match).toBeInViewport({ ratio: 0.99 });
    await expectNoAxeViolations(page);
    await page.reload();
    await expect(match).toContainText(MESSAGES['unknown-host'].title);

    await filter.getByRole('textbox').fill('clock skew');
    await expect(page).toHaveURL('/field-notes/');
    await filter.getByRole('link').first().click();
    await expect(page).toHaveURL(/the-workers-clock/);
    await page.goBack();
    await expect(match).toContainText('Clock skew');
  });

  test('is found inside a log, and when a terminal has wrapped it', async ({ page }) => {
    const texts = [
      LOCK_ERROR,
      JSON.stringify({ level: 50, err: { stack: LOCK_ERROR + STACK } }),
      `${'mailer | 2026-01-30T21:00:00Z job added\n'.repeat(2000)}mailer | ${LOCK_ERROR}`,
      LOCK_ERROR.replace('lock', 'lo\nck'),
    ];
    await expectFirst(
      page,
      texts.map((text) => [text, LOCKS]),
    );
    await expect(page.getByRole('dialog').getByRole('status')).toHaveText(/^\d+ results$/);
    await expectNoAxeViolations(page);
  });

  test('gives way to the page on a cause that the query names', async ({ page }) => {
    await expectFirst(page, [
      ['Missing key for job', '/field-notes/jobs-vanish/'],
      ['keyPrefix missing key for job', '/field-notes/key-prefix/'],
    ]);
  });
});

for (const [role, name] of [
  ['search', 'Field notes'],
  ['dialog', 'Search the course'],
] as const) {
  test.describe(name, () => {
    test.beforeEach(async ({ page }) => {
      await page.goto('/field-notes/');
    });

    test('downloads the search data again after a failure', async ({ page }) => {
      await page.route('**/search.json', (route) => route.fulfill({ body: '[{"label":' }));
      if (role === 'dialog') await page.keyboard.press('/');
      const search = page.getByRole(role, { name });
      await search.getByRole('textbox').fill('clock');
      await expect(search.getByRole('status')).toHaveText(/failed to load/);
      await page.unroute('**/search.json');
      await search.getByRole('textbox').fill('clock skew');
      await expect(search.getByRole('link').first()).toHaveText(/^Clock skew/);
    });

    test('ranks by a query’s subject, and titles a section by its heading', async ({ page }) => {
      if (role === 'dialog') await page.keyboard.press('/');
      const search = page.getByRole(role, { name });
      const first = search.getByRole('link').first();
      for (const [query, url] of [
        ['scheduler wrong behavior', /r4-02/],
        ['ZREVRANK not working as expected', /zadd-and-zrank/],
        ['zrevrange is odd', /zadd-and-zrank/],
        ['removeOnComplete not working', /retention-not-working/],
      ] as const) {
        await search.getByRole('textbox').fill(query);
        await expect(first, query).toHaveAttribute('href', url);
      }
      for (const [query, title] of [
        ['cancel a delayed job', 'Cancel or reschedule a delayed job'],
        ['backoff not working', 'Why your backoff is not working'],
      ] as const) {
        await search.getByRole('textbox').fill(query);
        await expect(first, query).toHaveText(title);
      }
    });

    test('puts the likely cause of each symptom in the top three', async ({ page }) => {
      if (role === 'dialog') await page.keyboard.press('/');
      const search = page.getByRole(role, { name });
      const links = search.getByRole('link');
      for (const [query, expected] of Object.entries(SYMPTOM_QUERIES)) {
        await search.getByRole('textbox').clear();
        await expect(links).toHaveCount(0);
        await search.getByRole('textbox').fill(query);
        await expect(links.first(), query).toBeVisible();
        const urls = await links.evaluateAll((all) => all.map((link) => link.getAttribute('href')));
        expect.soft(urls.slice(0, 3).join(' '), query).toMatch(expected);
      }
    });
  });
}
