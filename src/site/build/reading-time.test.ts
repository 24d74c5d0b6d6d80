import { expect, test } from 'vitest';
import { estimateMinutes } from './reading-time.ts';

const TWO_MINUTES = 'word '.repeat(400);

const THIRTY_LINES = `${'word '.repeat(20)}\n});\n\n`.repeat(30);

test('adds time for figures', () => {
  expect(estimateMinutes(TWO_MINUTES + '<Clock client:visible />'.repeat(2))).toBe(5);
});

test.each([
  ['a fenced block', `\`\`\`js\n${THIRTY_LINES}\`\`\``],
  ['commands without their hidden setup', `<Redis before={\`${THIRTY_LINES}\`} code={\`${THIRTY_LINES}\`} />`],
])('counts %s by the line, and not again as prose', (_, code) => {
  expect(estimateMinutes(TWO_MINUTES + code)).toBe(4);
});

test.each([
  ['<Example slot="figure" name="NAME" />', 'fifo-within-a-priority'],
  ['<RealCode script="addPrioritizedJob-9" function="NAME" />', 'getPriorityScore'],
  ['<Predict question="NAME" seed={2} />', 'counter-on-off'],
])('counts the text that %s brings in', (tag, name) => {
  const estimate = (value: string): number => estimateMinutes(tag.replace('NAME', value).repeat(15));
  expect(estimate(name)).toBeGreaterThan(estimate('missing'));
});

test('leaves an exercise out of the reading time', () => {
  expect(estimateMinutes(`${TWO_MINUTES}<Exercise name="a" />`)).toBe(2);
});

test('ignores an import that spans several lines', () => {
  expect(estimateMinutes(`import {\n${TWO_MINUTES}\n} from 'a';\n${TWO_MINUTES}`)).toBe(2);
});

test('ignores frontmatter and Going deeper', () => {
  const deeper = `<Deeper topics="a">\n${TWO_MINUTES}<Clock client:visible /></Deeper>`;
  expect(estimateMinutes(`---\nclaim: ${TWO_MINUTES}\n---\n${deeper}\n${TWO_MINUTES}`)).toBe(2);
});
