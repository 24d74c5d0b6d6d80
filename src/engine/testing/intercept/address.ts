const DEFAULT_PORT = 6379;
/** Dialling an unspecified address reaches loopback too. */
const LOOPBACK = new Set(['localhost', '127.0.0.1', '::1', '0.0.0.0', '::']);

/** The URL parser knows every way to write an IP address, such as `127.1` and `0:0:0:0:0:0:0:1`. */
function normaliseHost(host: string): string {
  const name = host.toLowerCase().replaceAll(/^\[|%.*|]$|\.$/g, '');
  const url = name.includes(':') ? `http://[${name}]` : `http://${name}`;
  if (!URL.canParse(url)) return name;
  const normal = new URL(url).hostname.replaceAll(/[[\]]/g, '');
  const [, high, low] = /^::ffff:(\w+):(\w+)$/.exec(normal) ?? [];
  return low ? normaliseHost(`0x${high}${low.padStart(4, '0')}`) : normal;
}

/** A form in which equal addresses have equal text. */
export function formatAddress(host: string, port: number): string {
  const name = normaliseHost(host);
  return `${LOOPBACK.has(name) ? 'localhost' : name}:${port}`;
}

/** Looks up an address. The rest of the loopback range falls back to `localhost`, because one server may answer both. */
export function findByAddress<Value>(
  values: ReadonlyMap<string, Value>,
  host: string,
  port: number,
): Value | undefined {
  const address = formatAddress(host, port);
  return values.get(address) ?? values.get(address.replace(/^(?:127\.[\d.]+|.+\.localhost):/, 'localhost:'));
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
