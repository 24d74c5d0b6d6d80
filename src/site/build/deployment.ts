export interface Deployment {
  /** The origin, if known: `https://example.org`. */
  readonly site?: string;
  /** The base path, with leading and trailing slashes. */
  readonly base: string;
  /** The target of "Report a mistake": `https://github.com/owner/name`. */
  readonly repository?: string;
}

/**
 * Reads the optional `SITE_URL`, `BASE_PATH` and `REPOSITORY_URL` variables.
 * @throws {Error} with a user-facing message if one is invalid
 */
export function readDeployment({ SITE_URL, BASE_PATH, REPOSITORY_URL }: NodeJS.ProcessEnv): Deployment {
  return {
    ...(SITE_URL && { site: parseOrigin(SITE_URL) }),
    base: parseBasePath(BASE_PATH),
    ...(REPOSITORY_URL && { repository: parseRepository(REPOSITORY_URL) }),
  };
}

function parseBasePath(BASE_PATH = ''): string {
  const segments = BASE_PATH.split('/').filter(Boolean);
  if (!segments.every((segment) => /^[\w.~-]+$/.test(segment) && !/^\.+$/.test(segment)))
    throw new Error(
      `BASE_PATH=${BASE_PATH} is not a valid path. Use only letters, digits and - . _ ~ between slashes, for example BASE_PATH=/course/`,
    );
  return `/${segments.map((segment) => `${segment}/`).join('')}`;
}

function parseOrigin(SITE_URL: string): string {
  const url = URL.parse(SITE_URL);
  if (!url || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/`)
    throw new Error(
      `SITE_URL=${SITE_URL} is not a valid origin. Use BASE_PATH for any path, and a URL such as SITE_URL=https://example.org`,
    );
  return url.origin;
}

function parseRepository(REPOSITORY_URL: string): string {
  const [repository] = /^https?:\/\/[^/\s]+\/[\w.-]+\/[\w.-]+?(?=(?:\.git)?\/?$)/.exec(REPOSITORY_URL) ?? [];
  if (repository) return repository;
  throw new Error(
    `REPOSITORY_URL=${REPOSITORY_URL} is not a repository URL. Use its GitHub URL, for example REPOSITORY_URL=https://github.com/owner/name`,
  );
}
