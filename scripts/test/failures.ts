import { relative } from 'node:path';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';

/** A test that failed, or a file that did not load. */
export interface Failure {
  /** Relative to the repository. */
  readonly file: string;
  readonly title: string;
}

interface VitestReport {
  readonly testResults: { name: string; status: string; assertionResults: { status: string; fullName: string }[] }[];
}

/** Lists the failures in Vitest's JSON report. */
export function listVitestFailures(json: string): Failure[] {
  return (JSON.parse(json) as VitestReport).testResults
    .filter(({ status }) => status === 'failed')
    .flatMap(({ name, assertionResults }) => {
      const titles = assertionResults.filter(({ status }) => status === 'failed').map(({ fullName }) => fullName);
      return (titles.length > 0 ? titles : ['failed outside any test']).map((title) => ({
        file: relative('.', name),
        title,
      }));
    });
}

const failuresIn = ({ specs, suites = [] }: JSONReportSuite): Failure[] => [
  ...specs.filter(({ ok }) => !ok).map(({ file, title }) => ({ file: `e2e/${file}`, title })),
  ...suites.flatMap(failuresIn),
];

/** Lists the failures in Playwright's JSON report. */
export const listPlaywrightFailures = (json: string): Failure[] =>
  (JSON.parse(json) as JSONReport).suites.flatMap(failuresIn);
