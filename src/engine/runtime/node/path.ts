/** `node:path` as it is on Linux, with `/` as the working directory. */

interface ParsedPath {
  root: string;
  dir: string;
  base: string;
  ext: string;
  name: string;
}

function checkPath(value: unknown): string {
  if (typeof value === 'string') return value;
  const message = `The "path" argument must be of type string. Received ${String(value)}`;
  throw Object.assign(new TypeError(message), { code: 'ERR_INVALID_ARG_TYPE' });
}

const isAbsolute = (text: string): boolean => checkPath(text).startsWith('/');

/** The names in a path, with `.` and `..` applied. */
function splitPath(text: string): string[] {
  const names: string[] = [];
  for (const name of text.split('/')) {
    if (name === '' || name === '.') continue;
    if (name !== '..') names.push(name);
    else if (names.length > 0 && names.at(-1) !== '..') names.pop();
    else if (!isAbsolute(text)) names.push(name);
  }
  return names;
}

function normalize(text: string): string {
  const result = (isAbsolute(text) ? '/' : '') + splitPath(text).join('/') || '.';
  return text.endsWith('/') && result !== '/' ? `${result}/` : result;
}

const join = (...parts: string[]): string => normalize(parts.map(checkPath).filter(Boolean).join('/'));

function resolve(...parts: string[]): string {
  const start = Math.max(0, parts.findLastIndex(isAbsolute));
  return `/${splitPath(`/${parts.slice(start).join('/')}`).join('/')}`;
}

function relative(from: string, to: string): string {
  const source = splitPath(resolve(from));
  const target = splitPath(resolve(to));
  let shared = 0;
  while (shared < source.length && source[shared] === target[shared]) shared += 1;
  return [...source.slice(shared).fill('..'), ...target.slice(shared)].join('/');
}

function parse(text: string): ParsedPath {
  const root = isAbsolute(text) ? '/' : '';
  const names = text.split('/');
  while (names.at(-1) === '') names.pop();
  const base = names.pop() ?? '';
  const dot = base.lastIndexOf('.');
  const ext = dot > 0 && base !== '..' ? base.slice(dot) : '';
  return { root, dir: names.join('/') || root, base, ext, name: base.slice(0, base.length - ext.length) };
}

function format({ root = '', dir, base, name = '', ext = '' }: Partial<ParsedPath>): string {
  const file = base || name + (ext && !ext.startsWith('.') ? `.${ext}` : ext);
  return !dir || dir === root ? root + file : `${dir}/${file}`;
}

function basename(text: string, suffix = ''): string {
  if (text === suffix) return '';
  const { base } = parse(text);
  return base !== suffix && base.endsWith(suffix) ? base.slice(0, base.length - suffix.length) : base;
}

const posix = {
  sep: '/',
  delimiter: ':',
  basename,
  dirname: (text: string): string => parse(text).dir || '.',
  extname: (text: string): string => parse(text).ext,
  format,
  isAbsolute,
  join,
  normalize,
  parse,
  relative,
  resolve,
};

export const path = { ...posix, posix };
