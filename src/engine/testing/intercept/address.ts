const DEFAULT_PORT = 6379;
const LOOPBACK = new Set(['localhost', '127.0.0.1', '::1']);

/** A form in which equal addresses have equal text. */
export function formatAddress(host: string, port: number): string {
  const name = host.toLowerCase().replace(/^\[(.*)]$/, '$1');
  return `${LOOPBACK.has(name) ? 'localhost' : name}:${port}`;
}

function readUrl(text: string): { readonly host?: unknown; readonly port?: unknown } {
  const url = /^rediss?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  return url ? { host: url.hostname, port: url.port || DEFAULT_PORT } : {};
}

/**
 * Reads a `redis://` or `rediss://` URL, or a host and a port, into the form of {@link formatAddress}.
 * @throws {TypeError} if the address is missing or malformed. The message leaves it out, since it may hold a password.
 */
export function parseAddress(address: unknown): string {
  const { host, port } = typeof address === 'string' ? readUrl(address) : ((address ?? {}) as Record<string, unknown>);
  const number = /^\d+$/.test(String(port)) ? Number(port) : 0;
  if (
    typeof host === 'string' &&
    /^(?:[\w.-]+|\[?[\da-f]*:[\da-f]*:[\da-f:.]*]?)$/i.test(host) &&
    number > 0 &&
    number < 65_536
  )
    return formatAddress(host, number);
  const problem = address ? 'this address is malformed' : 'the address is missing. Is its environment variable set?';
  throw new TypeError(
    `intercept() needs a redis:// or rediss:// URL, or { host, port }, but ${problem}${address ? '.' : ''}`,
  );
}
