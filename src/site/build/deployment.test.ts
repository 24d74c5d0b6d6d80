import { expect, test } from 'vitest';
import { readDeployment } from './deployment.ts';

test.each([undefined, '', '/', '//'])('BASE_PATH=%s is the root', (BASE_PATH) => {
  expect(readDeployment({ BASE_PATH })).toEqual({ base: '/' });
});

test.each(['x', '/x', 'x/', '/x/'])('BASE_PATH=%s is /x/', (BASE_PATH) => {
  expect(readDeployment({ BASE_PATH, SITE_URL: '' })).toEqual({ base: '/x/' });
});

test('a path may have several parts', () => {
  expect(readDeployment({ BASE_PATH: 'docs/time-delay.priority' }).base).toBe('/docs/time-delay.priority/');
});

test.each(['https://example.org/x/', '/x/?y', '/x#y', '/a b/', '/größe/', '/../', '/./', 'C:/Program Files/Git/x/'])(
  'BASE_PATH=%s is rejected with an explanation',
  (BASE_PATH) => {
    expect(() => readDeployment({ BASE_PATH })).toThrow(`BASE_PATH=${BASE_PATH} is not a valid path. Use`);
  },
);

test.each(['https://example.org', 'https://example.org/'])('SITE_URL=%s is a host', (SITE_URL) => {
  expect(readDeployment({ SITE_URL, BASE_PATH: '/x/' })).toEqual({ site: 'https://example.org', base: '/x/' });
});

test.each(['', '/', '.git', '.git/'])('a repository’s address may end in "%s"', (end) => {
  const repository = 'https://github.com/some-one/time.delay';
  expect(readDeployment({ REPOSITORY_URL: repository + end }).repository).toBe(repository);
});

test.each(['owner/name', 'git@github.com:owner/name.git', 'https://github.com/owner', 'https://github.com/a/b/issues'])(
  'REPOSITORY_URL=%s is rejected with an explanation',
  (REPOSITORY_URL) => {
    expect(() => readDeployment({ REPOSITORY_URL })).toThrow(
      `REPOSITORY_URL=${REPOSITORY_URL} is not a repository URL. Use`,
    );
  },
);

test.each([
  'example.org',
  'ftp://example.org',
  'https://example.org/x/',
  'https://me@example.org',
  'https://example.org/?q',
])('SITE_URL=%s is rejected with an explanation', (SITE_URL) => {
  expect(() => readDeployment({ SITE_URL })).toThrow(`SITE_URL=${SITE_URL} is not a valid origin. Use`);
});
