import { describe, expect, test } from 'vitest';
import { EMPTY_PROGRESS, markAnswered, markPlace, markRead } from './progress.ts';
import { parseProgress } from './progress-format.ts';

const A = '/r4-03/zpopmin/';
const B = '/r4/';

describe('parseProgress', () => {
  test('accepts pages without goals', () => {
    const json = `{"version":1,"last":null,"pages":{"${A}":{"read":true,"right":["x"]}}}`;
    expect(parseProgress(json).progress?.pages[A]).toEqual({ read: true, right: ['x'], goals: [] });
  });

  test('follows moved pages, and a reused path only in version 1', () => {
    const page = { read: true, right: ['x'], goals: ['retry-ladder/buried'] };
    const old = { version: 1, last: '/r4-02/', pages: { '/r4-02/': page, '/r4-02/promote-one-by-name/': page } };
    const now = {
      version: 2,
      edition: 1,
      last: '/r4-04/',
      pages: { '/r4-04/': page, '/r4-01/promote-one-by-name/': page },
    };
    expect(parseProgress(JSON.stringify(old)).progress).toEqual(now);
    const since = { ...now, last: '/r4-02/', pages: { '/r4-02/': { ...page, goals: [] } } };
    expect(parseProgress(JSON.stringify(since)).progress).toEqual(since);
  });

  test('follows moved questions and challenges', () => {
    const [from, to] = ['/r4-04/exponential-backoff/', '/r4-04/jitter-and-the-herd/'];
    const page = { read: true, right: ['retry-delay', 'jitter-range'], goals: ['backoff/spread', 'backoff/hours'] };
    const now = {
      [from]: { read: true, right: ['retry-delay'], goals: ['backoff/hours'] },
      [to]: { read: false, right: ['jitter-range'], goals: ['herd/spread'] },
    };
    for (const [version, path] of [
      [1, '/r4-02/backoff-is-arithmetic/'],
      [2, from],
    ]) {
      expect(parseProgress(JSON.stringify({ version, last: null, pages: { [path!]: page } })).progress?.pages).toEqual(
        now,
      );
    }
  });

  test('round-trips', () => {
    const progress = markAnswered(markRead(markPlace(EMPTY_PROGRESS, A), B), A, 'x');
    expect(parseProgress(JSON.stringify(progress)).progress).toEqual(progress);
  });

  test.each([
    '',
    '{',
    'null',
    '[]',
    '{}',
    '{"version":0,"last":null,"pages":{}}',
    '{"version":1,"last":7,"pages":{}}',
    '{"version":1,"last":"https://elsewhere/","pages":{}}',
    '{"version":1,"last":null,"pages":[]}',
    '{"version":1,"last":null,"pages":{"/r4/":{}}}',
    '{"version":1,"last":null,"pages":{"/r4/":{"read":1,"right":[]}}}',
    '{"version":1,"last":null,"pages":{"/r4/":{"read":true,"right":[1]}}}',
    '{"version":1,"last":null,"pages":{"__proto__":{"read":true,"right":[]}}}',
  ])('rejects %s', (json) => {
    expect(parseProgress(json)).toEqual({ error: 'invalid' });
  });
});
