import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { Posed } from '#course/lesson/quiz/posed.ts';
import { Prediction } from '#course/lesson/quiz/Prediction.tsx';
import { QUESTIONS, type QuestionName } from '#course/lesson/questions/index.ts';
import { ChallengeList } from '#ui/figure/ChallengeList.tsx';
import { pageMarkdown } from './page-markdown.ts';

const convert = (html: string): string => pageMarkdown(`<main>${html}</main>`, '/r4/').trim();
const figure = (html: string): string => convert(`<figure data-figure="a">${html}</figure>`);

test.each([
  ['tier × 2<sup>32</sup> + 1', 'tier × 2^32 + 1'],
  ['2<sup>n − 1</sup>', '2^(n − 1)'],
  ['2<sup>2<sup>n</sup></sup>', '2^(2^n)'],
  ['<code>log<sub>2</sub></code>', '`log_2`'],
  ['<a href="#a">2<sup>21</sup></a>', '[2^21](/r4/#a)'],
])('keeps the exponent or subscript in %s', (html, markdown) => {
  expect(convert(html)).toBe(markdown);
});

test.each(['lua', 'sh', 'js', 'ts', 'elixir', 'sql'])('labels a %s block with its language', (language) => {
  const lines = ['a', '\n', '  b'].map((line) => `<div class="ec-line">${line}</div>`).join('');
  expect(convert(`<pre data-language="${language}"><code>${lines}</code></pre>`)).toBe(
    `\`\`\`${language}\na\n\n  b\n\`\`\``,
  );
});

test.each([
  ['<ol data-key="k" data-value="0"></ol>', '`k` holds the string `"0"`'],
  ['<ol data-key="k" data-value=""></ol>', '`k` holds the string `""`'],
  ['<ol data-key="k"></ol>', '`k` is empty'],
  ['<ol data-key="k" aria-label="Jobs in k"></ol>', 'Jobs in k: none'],
  ['<ol data-key="k"><li data-member="a" data-score="0" data-head="true"></li></ol>', '1. `a`, score 0, head'],
  ['<dl data-hash="k"><div><dt>name</dt><dd>send</dd></div></dl>', '`k` holds\n\n- `name = send`'],
])('describes the key %s', (html, markdown) => {
  expect(figure(html)).toContain(markdown);
});

test('omits the command log when it is empty', () => {
  expect(figure('<figcaption>A</figcaption>')).toBe('Figure: A');
});

test('keeps the folded sources under their own heading', () => {
  const fold = '<details><summary><h2>Sources</h2></summary><ul><li>Redis</li></ul></details>';
  expect(convert(`<div class="back-matter">${fold}</div>`)).toBe('## Sources\n\n- Redis');
});

test('keeps the heading of any closed section apart from its summary', () => {
  const fold = '<details><summary><h2>Going deeper</h2><span>Edge cases</span></summary><p>Text</p></details>';
  expect(convert(fold)).toBe('## Going deeper\n\nEdge cases\n\nText');
});

test('lists the text of every challenge, including those that are not shown yet', () => {
  const all = ['Pop `a`.', 'Add a job.'].map((text) => ({ name: text, text, isReached: false }));
  const list = createElement(ChallengeList, { challenges: { all, current: 'Pop `a`.' }, isHidden: true });
  expect(figure(renderToStaticMarkup(list))).toMatch(/Challenges:\n\n- Pop `a`\.\n- Add a job\.$/);
});

function question(first: Posed): string {
  const name = Object.keys(QUESTIONS)[0] as QuestionName;
  return convert(renderToStaticMarkup(createElement(Prediction, { name, first, firstSeed: 3 })));
}

test('numbers the lines of a question’s listing and lists its options as prose', () => {
  const options = ['Line 1, because `a` is late.', 'Line 3.'];
  const markdown = question({
    asked: { kind: 'pick', prompt: 'Which line?', listing: 'a();\n\n  b();', options, isProse: true, why: 'It races.' },
    unbreakable: [[[0, 4]], [], [[2, 4]]],
    given: [],
    answer: ['Line 3.'],
    evidence: [],
  });
  expect(markdown).toContain('```\n 1  a();\n 2  \n 3    b();\n```');
  expect(markdown).toContain('- Line 1, because `a` is late.\n- Line 3.');
  expect(markdown).toContain('The answer is “Line 3.” It races.');
});

test.each([true, false])('follows the page when a question’s hidesGiven is %s', (hidesGiven) => {
  const markdown = question({
    asked: { kind: 'number', prompt: 'How many?', label: 'Jobs', hidesGiven, why: 'One was added.' },
    given: [{ command: 'ZADD jobs 1 a', comment: '' }],
    answer: ['1'],
    evidence: [],
  });
  expect(markdown.includes('> ZADD jobs 1 a')).toBe(!hidesGiven);
  expect(markdown.includes('Starting from an empty database')).toBe(!hidesGiven);
  expect(markdown).toContain('The answer is `1`. One was added.');
});
