import type { ProgramFile } from '../run-spec.ts';
import { path } from './path.ts';

type Variables = Record<string, string | undefined>;

interface ConfigOptions {
  readonly path?: string | readonly string[];
  readonly override?: boolean;
}

export interface Dotenv {
  parse(source: unknown): Variables;
  config(options?: ConfigOptions): { parsed: Variables; error?: Error };
}

// A value counts as quoted only if the line ends, or a comment starts, after its closing quote. The indent must not
// match newlines, or a run of blank lines takes quadratic time.
const ASSIGNMENT =
  /(?:^|\n)[^\S\n]*(?:export\s+)?([\w.-]+)(?:\s*=|:\s)(\s*(["'`])(?:\\\3|(?!\3)[^])*\3(?=\s*?(?:[#\n]|$))|[^#\n]*)/g;

/** A tab such as `.env` or `.env.local` holds settings, not code. */
export const isEnvFile = ({ name }: ProgramFile): boolean => /(?:^|\/)\.env(?:\.(?![cm]?[jt]s$)\w+)?$/.test(name);

function parse(source: unknown): Variables {
  const entries = [...String(source).replaceAll(/\r\n?/g, '\n').matchAll(ASSIGNMENT)].map(([, name, raw = '']) => {
    const value = raw.trim().replace(/^(["'`])([^]*)\1$/, '$2');
    return [name, raw.trim().startsWith('"') ? value.replaceAll('\\n', '\n').replaceAll('\\r', '\r') : value];
  });
  return Object.fromEntries(entries);
}

/** The `dotenv` package, which reads a tab named `.env`. As in Node, a missing file is returned as an error, not thrown. */
export function createDotenv(files: readonly ProgramFile[], env: Variables): Dotenv {
  return {
    parse,
    config({ path: paths = '.env', override = false } = {}) {
      const result: ReturnType<Dotenv['config']> = { parsed: {} };
      for (const wanted of [paths].flat().map(String)) {
        const file = files.find(({ name }) => path.basename(name) === path.basename(wanted));
        const parsed = parse(file?.source ?? '');
        result.parsed = override ? { ...result.parsed, ...parsed } : { ...parsed, ...result.parsed };
        if (file) continue;
        const message = `ENOENT: no such file or directory, open '${path.resolve(wanted)}'`;
        result.error = Object.assign(new Error(message), { code: 'ENOENT' });
      }
      for (const [name, value] of Object.entries(result.parsed)) if (override || !(name in env)) env[name] = value;
      return result;
    },
  };
}
