import { expect, test } from 'vitest';
import { SearchEngine } from './engine.ts';
import { excerptOf } from './excerpt.ts';
import { splitPage } from './sections.ts';
import { wordsOf } from './vocabulary.ts';

const HTML = `<main><h1>Queues</h1><p>Jobs d and s wait.</p>
  <figure data-figure="clock">newsletter</figure>
  <h2 id="pop">Popping</h2><p>Workers are busy. They call <code>ZPOPMIN</code>.</p><pre>job.changeDelay()</pre>
  <div class="index-list"><section id="twice"><h2 id="a">Duplicate jobs</h2><p>Retries and ZPOPMAX.</p></section>
  <section id="hour"><h2 id="b">An hour late</h2><p>Daylight saving time.</p></section></div></main>`;
const engine = new SearchEngine(splitPage(HTML, '/').map((sections) => ({ label: '', weight: 1, sections })));

test.each([
  ['ZPOPMIN', '/#pop'],
  ['zpopmi', '/#pop'],
  ['change the delay', '/#pop'],
  ['await job.changeDelay()', '/#pop'],
  ['queue.changedelay', '/#pop'],
  ['queue.getDuplicates()', '/#twice'],
  ['retrying', '/#twice'],
  ['dupicate', '/#twice'],
  ['why is my invoice sent more than once?', '/#twice'],
  ['DST', '/#hour'],
])('finds only the right section for "%s"', (query, url) => {
  expect(engine.search(query).results.map(({ section }) => section.url)).toEqual([url]);
});

test.each(['', 'the', 's', 'starvation', 'newsletter', '(*<', 'constructor', 'x'.repeat(100_000)])(
  'finds nothing for an irrelevant query (%#)',
  (query) => {
    expect(engine.search(query).results).toEqual([]);
  },
);

test.each([
  ['empty the queue', true],
  ['deleting all jobs', true],
  ['the queue is empty', false],
  ['a restart wiped my queue', false],
  ['Redis deleted all the jobs', false],
  ['reset the job counter', false],
])('decides whether "%s" asks how to clear a queue', (query, expected) => {
  expect(wordsOf(query).includes('clear')).toBe(expected);
});

test('reports unknown words and highlights the rest', () => {
  const { results, terms, unknown } = engine.search('kafka calls');
  expect(unknown).toEqual(['kafka']);
  const excerpt = excerptOf(results[0]!.section, terms);
  expect(excerpt.filter(({ isMatch }) => isMatch).map(({ text }) => text)).toEqual(['call']);
});

test('puts a lesson first only for a query that is just the name of its subject', () => {
  const subjects = new SearchEngine([
    {
      label: '',
      weight: 1,
      sections: [{ url: '/note', heading: 'A retry is not retried', text: 'Retry it.', code: '' }],
    },
    {
      label: '',
      weight: 0.1,
      subjects: ['retry'],
      sections: [{ url: '/lesson', heading: '', text: 'A retry.', code: '' }],
    },
  ]);
  const queries = ['Retrying jobs in BullMQ', 'job is not retried', 'job'];
  expect(queries.map((query) => subjects.search(query).results[0]?.section.url)).toEqual([
    '/lesson',
    '/note',
    undefined,
  ]);
});

test('ranks a common cause first for a vague query, and a rare one first when the query describes it', () => {
  const causes = new SearchEngine([
    {
      label: '',
      weight: 1,
      frequency: 'rare',
      sections: [{ url: '/rare', heading: '', text: 'Stuck jobs: a job is stuck after an overflow.', code: '' }],
    },
    {
      label: '',
      weight: 1,
      frequency: 'common',
      sections: [{ url: '/common', heading: '', text: 'A job is stuck without a worker.', code: '' }],
    },
  ]);
  expect(causes.search('job is stuck').results[0]?.section.url).toBe('/common');
  expect(causes.search('job is stuck after overflow').results[0]?.section.url).toBe('/rare');
});

const complaints = new SearchEngine(
  [
    ['/rank', 'Ranks', 'ZREVRANK gives a rank, and a scheduler can refresh it.'],
    ['/limits', 'Set removeOnComplete', 'Use removeOnComplete, because it saves memory.'],
    [
      '/retention',
      'removeOnComplete is not working',
      'If removeOnComplete is not working as expected, you may think that its behaviour is wrong.',
    ],
    [
      '/range',
      'The wrong members',
      'The wrong range is wrong for ZREVRANK too, as a longer text may mention in passing.',
    ],
  ].map(([url = '', heading = '', text = '']) => ({
    label: '',
    weight: 1,
    sections: [{ url, heading, text, code: '' }],
  })),
);
const urlsFor = (query: string): string[] => complaints.search(query).results.map(({ section }) => section.url);

test.each(['not working as expected', 'doesn’t work properly', 'wrong behavior', 'wrong behaviour', 'is broken'])(
  'ranks by the subject alone when a query adds "%s"',
  (complaint) => {
    for (const subject of ['ZREVRANK', 'scheduler'])
      expect(urlsFor(`${subject} ${complaint}`)).toEqual(urlsFor(subject));
  },
);

test.each([
  ['removeOnComplete', '/limits'],
  ['removeOnComplete not working', '/retention'],
  ["removeOnComplete doesn't work as expected", '/retention'],
  ['not working', '/retention'],
])('counts a complaint only where a heading makes it too, so "%s" finds %s', (query, url) => {
  expect(urlsFor(query)[0]).toBe(url);
});
