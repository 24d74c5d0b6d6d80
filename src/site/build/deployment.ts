export interface Deployment {
  /** The host, where it is known: `https://example.org`. */
  readonly site?: string;
  /** The path on it, with a slash at either end. */
  readonly base: string;
  /** Where mistakes are reported, if anywhere: `https://github.com/owner/name`. */
  readonly repository?: string;
}

/**
 * Where the course is published, as the environment of a build says: `SITE_URL`, `BASE_PATH` and `REPOSITORY_URL`, each of which may be left out.
 * @throws {Error} a message for people, when one of them is none
 */
export function readDeployment({ SITE_URL, BASE_PATH, REPOSITORY_URL }: NodeJS.ProcessEnv): Deployment {
  return {
    ...(SITE_URL && { site: hostOf(SITE_URL) }),
    base: pathOf(BASE_PATH),
    ...(REPOSITORY_URL && { repository: repositoryOf(REPOSITORY_URL) }),
  };
}

function pathOf(BASE_PATH = ''): string {
  const segments = BASE_PATH.split('/').filter(Boolean);
  if (!segments.every((segment) => /^[\w.~-]+$/.test(segment) && !/^\.+$/.test(segment)))
    throw new Error(
      `BASE_PATH=${BASE_PATH} is no path. Give the part of the address behind the host, of letters, digits and - . _ ~ only: BASE_PATH=/course/`,
    );
  return `/${segments.map((segment) => `${segment}/`).join('')}`;
}

function hostOf(SITE_URL: string): string {
  const url = URL.parse(SITE_URL);
  if (!url || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/`)
    throw new Error(
      `SITE_URL=${SITE_URL} is no host. Give its address without a path, which belongs in BASE_PATH: SITE_URL=https://example.org`,
    );
  return url.origin;
}

function repositoryOf(REPOSITORY_URL: string): string {
  const [repository] = /^https?:\/\/[^/\s]+\/[\w.-]+\/[\w.-]+?(?=(?:\.git)?\/?$)/.exec(REPOSITORY_URL) ?? [];
  if (repository) return repository;
  throw new Error(
    `REPOSITORY_URL=${REPOSITORY_URL} is no repository. Give its address on GitHub: REPOSITORY_URL=https://github.com/owner/name`,
  );
}
