import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { IncomingHttpHeaders, RequestListener, ServerResponse } from 'node:http';
import { extname, join, relative, sep } from 'node:path';
import { gzipSync } from 'node:zlib';

/** Content codings, in order of preference. */
const CODINGS = ['br', 'gzip', 'identity'] as const;
type Coding = (typeof CODINGS)[number];
/** The file suffixes that `compress.ts` writes. */
const SUFFIXES: Readonly<Record<Coding, string>> = { br: '.br', gzip: '.gz', identity: '' };

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html;charset=utf-8',
  '.css': 'text/css;charset=utf-8',
  '.js': 'text/javascript;charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.tgz': 'application/gzip',
  '.md': 'text/markdown;charset=utf-8',
  '.xml': 'text/xml;charset=utf-8',
  '.txt': 'text/plain;charset=utf-8',
};

/** File names in this folder include a content hash, so they can be cached for ever. */
const HASHED = '_astro/';
/** Embedded figures: the only pages that other sites may show in a frame. */
const EMBEDS = 'embed/';
/** The lab's frame has its own policy in a `<meta>` tag. The site's policy would forbid its eval. */
const LAB_SANDBOX = '/lab-sandbox.html';

interface Body {
  readonly bytes: Buffer;
  readonly etag: string;
}

/** A file with its response headers and encoded variants. */
interface Resource {
  readonly headers: Readonly<Record<string, string>>;
  readonly type: string;
  readonly bodies: Readonly<Partial<Record<Coding, Body>>>;
}

/**
 * A request handler for a built site, served under its base path with precompressed files where accepted.
 * The whole folder is read into memory up front, so a rebuild cannot disturb it and no request reaches the file system.
 * @throws {Error} when the folder or its `404.html` is missing
 */
export function site(folder: string): RequestListener {
  const files = readFiles(folder);
  const notFoundPage = files.get('/404.html');
  if (!notFoundPage) throw new Error(`${folder} has no 404.html`);
  const html = notFoundPage.toString();
  const base = basePathIn(html);
  const resources = indexResources(files, base, extractPolicy(html));
  const notFound = resources.get(`${base}404.html`)!;

  return ({ method = '', url = '', headers }, response) => {
    response.setHeader('X-Content-Type-Options', 'nosniff');
    if (method !== 'GET' && method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD', 'Content-Length': 0 }).end();
      return;
    }
    const [, encodedPath = '', query = ''] = /^([^?#]*)(\?[^#]*)?/.exec(url) ?? [];
    const path = decode(encodedPath);
    const resource = resources.get(path);
    if (!resource && resources.has(`${path}/`)) {
      const Location = `${encodeURI(path)}/${query.replaceAll(/[^\x21-\x7e]/g, encodeURIComponent)}`;
      response.writeHead(301, { Location, 'Content-Length': 0 }).end();
      return;
    }
    const missing = (path.startsWith(base + EMBEDS) && resources.get(base + EMBEDS)) || notFound;
    send(response, resource ? 200 : 404, resource ?? missing, headers);
  };
}

/** The base path of a build, with leading and trailing slashes, read from a page's asset URLs. */
export function basePathIn(html: string): string {
  return new RegExp(`="(/[^"]*)${HASHED}`).exec(html)?.[1] ?? '/';
}

/** Decodes a URL path. A malformed one becomes a path that matches no file. */
function decode(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return '\0';
  }
}

function send(
  response: ServerResponse,
  status: 200 | 404,
  resource: Resource,
  requestHeaders: IncomingHttpHeaders,
): void {
  for (const [name, value] of Object.entries(resource.headers)) response.setHeader(name, value);
  const coding = chooseCoding(resource, requestHeaders['accept-encoding']);
  const body = coding && resource.bodies[coding];
  if (!body) {
    response.writeHead(406, { 'Content-Length': 0 }).end();
    return;
  }
  response.setHeader('ETag', body.etag);
  if (status === 200 && hasTag(requestHeaders['if-none-match'], body.etag)) {
    response.writeHead(304).end();
    return;
  }
  if (coding !== 'identity') response.setHeader('Content-Encoding', coding);
  response.writeHead(status, { 'Content-Type': resource.type, 'Content-Length': body.bytes.length }).end(body.bytes);
}

/**
 * The available coding with the highest weight; ties follow CODINGS (RFC 9110, 12.5.3).
 * Undefined if the request accepts none.
 */
function chooseCoding({ bodies }: Resource, accepted = ''): Coding | undefined {
  const weights = new Map(
    accepted.split(',').map((entry) => {
      const [, name = '', weight = '1'] = /^\s*([^\s;]*)\s*(?:;\s*q\s*=\s*([\d.]*))?/i.exec(entry) ?? [];
      return [name.toLowerCase(), Number(weight)];
    }),
  );
  // Unlisted codings are refused, except for identity, which is the last resort.
  const weigh = (coding: Coding): number =>
    weights.get(coding) ?? weights.get('*') ?? (coding === 'identity' ? Number.MIN_VALUE : 0);
  return CODINGS.filter((coding) => bodies[coding] && weigh(coding) > 0).toSorted((a, b) => weigh(b) - weigh(a))[0];
}

/** Whether an If-None-Match names this tag (RFC 9110, 13.1.2). */
function hasTag(list: string | undefined, etag: string): boolean {
  return list?.split(',').some((tag) => ['*', etag].includes(tag.trim().replace(/^W\//, ''))) ?? false;
}

/** Maps URL paths to resources. An `index.html` is also served at its folder's path. */
function indexResources(files: ReadonlyMap<string, Buffer>, base: string, policy: string): Map<string, Resource> {
  const resources = new Map<string, Resource>();
  const isCompressed = [...files.keys()].some((path) => path.endsWith('.br'));
  for (const path of files.keys()) {
    if (/\.(?:br|gz)$/.test(path)) continue;
    const type = TYPES[extname(path)] ?? 'application/octet-stream';
    const bodies: Partial<Record<Coding, Body>> = {};
    for (const coding of CODINGS) {
      let encoded = files.get(path + SUFFIXES[coding]);
      // The package leaves out the gzip copies, which are quick to make again, and keeps Brotli only for page assets.
      if (coding === 'gzip' && isCompressed && /^text|json|svg/.test(type)) encoded ??= gzipSync(files.get(path)!);
      if (encoded)
        bodies[coding] = { bytes: encoded, etag: `"${createHash('sha1').update(encoded).digest('base64url')}"` };
    }
    const headers = {
      'Cache-Control': path.startsWith(`/${HASHED}`) ? 'public, max-age=31536000, immutable' : 'no-cache',
      Vary: 'Accept-Encoding',
      // An embedded figure in a sandboxed frame has no origin, so it needs permission to use the fonts and scripts.
      ...((path.endsWith('.woff2') || (path.startsWith(`/${HASHED}`) && path.endsWith('.js'))) && {
        'Access-Control-Allow-Origin': '*',
      }),
      ...(path.endsWith('.html') &&
        path !== LAB_SANDBOX && {
          // Only a header can say who may frame a page.
          'Content-Security-Policy': path.startsWith(`/${EMBEDS}`) ? policy : `${policy}; frame-ancestors 'none'`,
        }),
    };
    const resource = { headers, type, bodies };
    const address = base + path.slice(1);
    resources.set(address, resource);
    if (address.endsWith('/index.html')) resources.set(address.slice(0, -'index.html'.length), resource);
  }
  return resources;
}

/** The Content Security Policy in a page. Astro writes the same one into every page. */
function extractPolicy(html: string): string {
  return /<meta http-equiv="content-security-policy" content="([^"]*?);?"/.exec(html)?.[1] ?? "default-src 'self'";
}

function readFiles(folder: string, attempts = 3): Map<string, Buffer> {
  try {
    const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    return new Map(
      entries.map(({ parentPath, name }) => {
        const file = join(parentPath, name);
        return [`/${relative(folder, file).replaceAll(sep, '/')}`, readFileSync(file)];
      }),
    );
  } catch (error) {
    // A new build may have replaced the folder while it was being read.
    if (attempts === 1) throw error;
    return readFiles(folder, attempts - 1);
  }
}
