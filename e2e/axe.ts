import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import type axe from 'axe-core';
import { expect } from './fixtures.ts';

const AXE = readFileSync(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8');

/** WCAG 2.2 AA, and axe's own best practice. */
const ALL = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
/** What a theme can change: colours, and nothing else that axe looks at. */
export const COLOURS = ['color-contrast', 'link-in-text-block'];

/**
 * Fails with what is wrong and where, if axe finds the page short of the rules.
 * @param rules their names, or the tags of many
 * @param selector the part of the page to check
 */
export async function expectNoAxeViolations(page: Page, rules = ALL, selector = 'html'): Promise<void> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(AXE);
  const found = await page.evaluate(
    async ([runOnly, context]) => {
      // Whatever has scrolled under the header would count as too small a target.
      const header = document.querySelector<HTMLElement>('.masthead');
      header?.style.setProperty('position', 'static');
      // A report without what is well is quicker.
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(context, {
        runOnly,
        resultTypes: ['violations'],
      });
      header?.style.removeProperty('position');
      return violations.flatMap(({ id, nodes }) =>
        nodes.map(({ html, failureSummary }) => `${id}: ${html}\n${failureSummary}`),
      );
    },
    [rules, selector] as const,
  );
  expect(found).toEqual([]);
}
