import { expect, test } from 'vitest';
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
