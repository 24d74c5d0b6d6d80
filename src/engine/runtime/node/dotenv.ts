import type { ProgramFile } from '../run-spec.ts';
import { path } from './path.ts';

type Variables = Record<string, string | undefined>;

interface ConfigOptions {
  readonly path?: string | readonly string[];
  readonly override?: boolean | string;
  readonly processEnv?: Variables;
  readonly encoding?: string;
}

export interface Dotenv extends Record<'configDotenv' | 'populate' | 'decrypt', () => never> {
  parse(source: unknown): Variables;
  config(options?: ConfigOptions): { parsed: Variables; error?: Error };
}

// A value counts as quoted only if the line ends, or a comment starts, after its closing quote. The indent must not
// match newlines, or a run of blank lines takes quadratic time.
const ASSIGNMENT =
  /(?:^|\n)[^\S\n]*(?:export\s+)?([\w.-]+)(?:\s*=|:\s)(\s*(["'`])(?:\\\3|(?!\3)[^])*\3(?=\s*?(?:[#\n]|$))|[^#\n]*)/g;

/** Settings that choose what dotenv reads, or how it is applied. Older versions decrypt a vault with `DOTENV_KEY`. */
const UNSUPPORTED_SETTING = /^DOTENV_(?:CONFIG_)?(?:PATH|OVERRIDE|ENCODING|(?:DOTENV_)?KEY)$/;

/** Whether a setting can affect a run although the program never mentions it. */
export const isReadByRuntime = (name: string): boolean => name === 'TZ' || UNSUPPORTED_SETTING.test(name);

/** A tab such as `.env`, `.env.test.local` or `config.env` holds settings, unless it has the extension of code. */
export const isEnvFile = ({ name }: ProgramFile): boolean =>
  /\.env(?:rc|[._-][^/]*)?$|(?:^|\/)env\.[^/]+$/i.test(name) && !/\.(?:[cm]?[jt]sx?|json)$/i.test(name);

function refuse(feature: string): never {
  throw new Error(
    `The lab does not support dotenv's ${feature}. Use parse(), or config() with path, override or processEnv.`,
  );
}

export interface Assignment {
  readonly name: string;
  readonly value: string;
  /** The assignment as it was written, without its comment. */
  readonly text: string;
  /** What follows a `#` that touches the value. It is a comment, but was probably meant as part of the value. */
  readonly cutOff: string;
  /** The line that it starts on, counted from 1. */
  readonly line: number;
}

/** Reads a settings file as dotenv does, but keeps repeated names. */
export function listAssignments(source: string): Assignment[] {
  let line = 1;
  let counted = 0;
  return [...source.replaceAll(/\r\n?/g, '\n').matchAll(ASSIGNMENT)].map((match) => {
    const [text, name = '', raw = ''] = match;
    const unquoted = raw.trim().replace(/^(["'`])([^]*)\1$/, '$2');
    const value = raw.trim().startsWith('"') ? unquoted.replaceAll('\\n', '\n').replaceAll('\\r', '\r') : unquoted;
    const cutOff = /^(?:#\S*)?/.exec(/\s$/.test(raw) ? '' : match.input.slice(match.index + text.length))![0];
    const start = match.index + text.search(/\S/);
    line += match.input.slice(counted, start).split('\n').length - 1;
    counted = start;
    return { name, value, text: text.trim(), cutOff, line };
  });
}

const parse = (source: unknown): Variables =>
  Object.fromEntries(listAssignments(String(source)).map(({ name, value }) => [name, value]));

/** The `dotenv` package, which reads tabs. As in Node, a missing file is returned as an error. Unsupported features throw. */
export function createDotenv(files: readonly ProgramFile[], env: Variables): Dotenv {
  return {
    parse,
    configDotenv: () => refuse('configDotenv()'),
    populate: () => refuse('populate()'),
    decrypt: () => refuse('decrypt()'),
    config(options) {
      const setting = Object.keys({ ...env, ...options }).find((name) => UNSUPPORTED_SETTING.test(name));
      if (setting) refuse(`${setting} setting`);
      if (!/^utf-?8$/i.test(options?.encoding || 'utf8')) refuse('encoding option, because a tab is already text');
      const override = !/^(?:false|0|no|off)$/i.test(String(options?.override || false));
      const target = options?.processEnv ?? env;
      const result: ReturnType<Dotenv['config']> = { parsed: {} };
      for (const wanted of [options?.path || '.env'].flat().map(String)) {
        const file = files.find(({ name }) => path.basename(name) === path.basename(wanted));
        const parsed = parse(file?.source ?? '');
        result.parsed = override ? { ...result.parsed, ...parsed } : { ...parsed, ...result.parsed };
        if (file) continue;
        const message = `ENOENT: no such file or directory, open '${path.resolve(wanted)}'`;
        result.error = Object.assign(new Error(message), { code: 'ENOENT' });
      }
      for (const [name, value] of Object.entries(result.parsed))
        if (override || !Object.hasOwn(target, name)) target[name] = value;
      return result;
    },
  };
}
