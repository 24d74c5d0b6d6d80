/** What readers with Firefox and with Safari's engine do: read every page, work a figure, the playground, the inspector. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { listen } from '../../scripts/serve/listen.mjs';
import { findProgram, OPTIONAL } from '../../scripts/setup/programs.mjs';
import { articleWith } from '../another-site.ts';
import { countAsleep } from '../fixtures.ts';
import { LESSON, replaceProgram, startIsolationProbe, UNCOUNTED_LOOP } from '../lab-programs.ts';
import { PAGES } from '../pages.ts';
import type { Engine, Point } from './engine.ts';
import { startFirefox } from './firefox.ts';
import { watchedSite } from './watched-site.ts';
import { startWebKit } from './webkit.ts';

const START: Readonly<Record<string, (...programs: string[]) => Promise<Engine>>> = {
  Firefox: (firefox) => startFirefox(firefox!),
  WebKit: (driver, screen) => startWebKit(driver!, screen!),
};

/*
 * These run in the page.
 */
const textOf = (selector: string): string => document.querySelector(selector)?.textContent ?? '';
const faults = (): string[] => (window as unknown as { faults: string[] }).faults;
/** Whether the button with these words answers; it has the focus then, as if reached by Tab. */
const focusButton = (words: string): boolean => {
  const button = [...document.querySelectorAll('button')].find(({ textContent }) => textContent === words);
  button?.scrollIntoView({ block: 'center', behavior: 'instant' });
  button?.focus();
  return button !== undefined && !button.disabled && document.activeElement === button;
};
const stepsPassed = () => document.querySelector<HTMLElement>('[data-steps-passed]')?.dataset.stepsPassed;

/** The second at which the clock's now line is. */
const now = (): number => document.querySelector<HTMLInputElement>('#clock .clock input')!.valueAsNumber;

for (const [name, start] of Object.entries(START)) {
  const programs = OPTIONAL[name]!;
  test.describe(name, () => {
    test.describe.configure({ mode: 'default', timeout: 120_000 });
    const found = programs.map((program) => findProgram(program));
    const missing = programs.filter((_, index) => !found[index]);
    test.skip(missing.length > 0, `${name} is not installed here: ${missing.join(' and ')}`);

    let engine: Engine;
    let base: string;
    let close: () => void;
    test.beforeAll(async () => {
      const server = await listen('0', watchedSite());
      base = `http://localhost:${server.port}`;
      close = server.close;
      engine = await start(...(found as string[]));
    });
    test.afterAll(async () => {
      await engine?.close();
      close?.();
    });

    /** What the function returns in the page, at last. */
    const eventually = <Args extends unknown[], Result>(run: (...args: Args) => Result, ...args: Args) =>
      expect.poll(() => engine.inPage(run, ...args), { timeout: 15_000 });
    const pressByKeyboard = async (words: string): Promise<void> => {
      await eventually(focusButton, words).toBe(true);
      await engine.type('\n');
    };

    test('every tool and a lesson of each module load without an error', async () => {
      const wrong: Record<string, string[]> = {};
      for (const path of PAGES.filter((other) => other.split('/').length <= 3)) {
        await engine.goto(base + path);
        await eventually(() => document.readyState).toBe('complete');
        await eventually(countAsleep).toBe(0);
        const here = await engine.inPage(faults);
        const width = await engine.inPage(
          () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
        );
        if (width > 0) here.push(`${width} px too wide`);
        const covering = await engine.inPage(
          () =>
            [...document.querySelectorAll<HTMLElement>('.expressive-code > pre')].filter(
              (code) => code.offsetHeight > code.parentElement!.offsetHeight,
            ).length,
        );
        if (covering > 0) here.push(`${covering} blocks of code lie over what follows them`);
        if (here.length > 0) wrong[path] = here;
      }
      expect(wrong).toEqual({});
    });

    test('terms and phrases that drive a figure are underlined', async () => {
      await engine.goto(`${base}/r4/`);
      const looks = await engine.inPage(() =>
        ['.term', 'a.show'].map((selector) => {
          const { textDecorationLine, textDecorationStyle } = getComputedStyle(document.querySelector(selector)!);
          return `${textDecorationLine} ${textDecorationStyle}`;
        }),
      );
      expect(looks).toEqual(['underline dotted', 'underline dashed']);
    });

    test('a figure is worked by mouse and by keyboard', async () => {
      await engine.goto(`${base}/r4/`);
      await eventually(() => {
        document.querySelector('#clock')!.scrollIntoView({ behavior: 'instant' });
        return document.querySelector<HTMLInputElement>('#clock .clock input')?.disabled;
      }).toBe(false);
      const before = await engine.inPage(now);
      const from = await engine.inPage((): Point => {
        const { x, y, width, height } = document.querySelector('#clock .clock')!.getBoundingClientRect();
        return { x: x + width / 2, y: y + height / 2 };
      });
      await engine.drag(from, { x: from.x + 120, y: from.y });
      await eventually(now).toBeGreaterThan(before);
      const claimed = await engine.inPage(textOf, '#clock [data-wire]');
      await pressByKeyboard('Wake worker');
      await eventually(textOf, '#clock [data-wire]').not.toBe(claimed);
      await eventually(textOf, '#clock').toMatch(/The worker claimed/);
      expect(await engine.inPage(faults)).toEqual([]);
    });

    test('a figure in another site’s page tells it how high it is', async () => {
      const listener = `addEventListener('message', ({ data }) => { document.title = data.figureHeight; })`;
      const article = await articleWith(
        `<script>${listener}</script><iframe src="${base}/embed/clock/" style="width: 100%"></iframe>`,
      );
      await engine.goto(article.address);
      await eventually(() => Number(document.title)).toBeGreaterThan(500);
      article.close();
    });

    test('the playground answers a command, and its field grows to fit a long one', async () => {
      await engine.goto(`${base}/playground/#1`);
      await eventually(textOf, '.playground').toContain('no keys');
      await eventually(() => {
        const label = [...document.querySelectorAll('label')].find(({ textContent }) => textContent === 'Command');
        const field = label?.control;
        field?.focus();
        return field instanceof HTMLElement && !field.matches(':disabled') && document.activeElement === field;
      }).toBe(true);
      await engine.type('ZADD jobs 2 b 1 a\n');
      await eventually(textOf, '.playground [data-wire]').toMatch(/ZADD jobs 2 b 1 a\s*\(integer\) 2/);
      await engine.type(`ZADD jobs${' 4294967299 welcome'.repeat(8)}`);
      await eventually(() => {
        const { scrollHeight, clientHeight } = document.querySelector('.prompt textarea')!;
        return clientHeight > 60 && scrollHeight <= clientHeight + 1;
      }).toBe(true);
      expect(await engine.inPage(faults)).toEqual([]);
    });

    test('the lab runs an example, stops a blocked worker and isolates a program', async () => {
      const run = async (source?: string): Promise<void> => {
        await engine.goto(`${base}/${LESSON}`);
        if (source) await engine.inPage(replaceProgram, source);
        await pressByKeyboard('Run this');
      };
      await run();
      await eventually(textOf, '[data-lab-console]').toBe(`${await engine.inPage(textOf, '[data-output]')}\n`);
      await eventually(textOf, '[data-run-status]').toContain('Finished');
      expect(await engine.inPage(faults)).toEqual([]);

      await run(UNCOUNTED_LOOP);
      await eventually(textOf, '[data-lab-console]').toBe('before the loop\n');
      await pressByKeyboard('Stop');
      await eventually(textOf, '[data-lab-state=idle]').toBe('before the loop\n');

      const probe = await startIsolationProbe();
      try {
        await run(probe.program);
        await eventually(textOf, '[data-lab-console]').toBe(probe.expectedOutput);
        await eventually(textOf, '[data-run-status]').toContain('Finished');
        expect(probe.requests).toEqual([]);
      } finally {
        probe.close();
      }
    });

    test('Build a queue finds a race on its line, and passes a correct queue', async () => {
      const check = async (step: string): Promise<void> => {
        await engine.inPage(
          (source) => {
            const transfer = new DataTransfer();
            transfer.items.add(new File([source], 'queue.js'));
            const field = document.querySelector<HTMLInputElement>('.build input[type="file"]')!;
            field.files = transfer.files;
            field.dispatchEvent(new Event('change', { bubbles: true }));
          },
          readFileSync(`src/practice/build/steps/${step}/solution.js`, 'utf8'),
        );
        await eventually(() => document.querySelector('[data-steps-passed]') === null).toBe(true);
        await eventually(textOf, '.draft-notice').toContain('Opened queue.js');
        await pressByKeyboard('Check all steps');
      };
      await engine.goto(`${base}/build/`);
      await eventually(countAsleep).toBe(0);
      await check('run-later');
      await eventually(stepsPassed).toBe('1');
      await eventually(textOf, '.diagram [data-faulty]').toMatch(/ZREM delayed invoice line\s8/);
      await check('crashes');
      await expect.poll(() => engine.inPage(stepsPassed), { timeout: 90_000 }).toBe('6');
      expect(await engine.inPage(faults)).toEqual([]);
    });

    test('the inspector reads a sample and a UTF-16 file', async () => {
      await engine.goto(`${base}/inspect/`);
      await pressByKeyboard('Starved jobs');
      await eventually(textOf, 'main').toContain('are being starved');
      await engine.inPage(
        (bytes) => {
          const transfer = new DataTransfer();
          transfer.items.add(new File([new Uint8Array(bytes)], 'output.txt'));
          const field = document.querySelector<HTMLInputElement>('.inspector input[type="file"]')!;
          field.files = transfer.files;
          field.dispatchEvent(new Event('change', { bubbles: true }));
        },
        [...Buffer.from('\uFEFF> LRANGE bull:mail:wait 0 -1\r\n1) "café"\r\n', 'utf16le')],
      );
      await eventually(textOf, 'main').toContain('café is next');
      expect(await engine.inPage(faults)).toEqual([]);
    });
  });
}
