import { cutExcerpt, type Excerpt, type ExcerptRequest, type ReadLua } from '#course/lesson/code/real-code.ts';

/** The Lua files of one version of bullmq. */
export interface LuaPackage {
  /** Paths inside bullmq's `commands` folder. */
  readonly files: readonly string[];
  readonly read: ReadLua;
}

/** Something that the course would have to change. */
export interface Drift {
  readonly kind: 'script' | 'excerpt' | 'measured' | 'version';
  /** The script, the lesson or the test. */
  readonly where: string;
  readonly change: string;
}

/** Scripts that are new, gone, or given other KEYS. */
export function driftOfScripts(now: LuaPackage, then: LuaPackage): Drift[] {
  const [before, after] = [scriptsOf(now), scriptsOf(then)];
  return [...new Set([...before.keys(), ...after.keys()])].toSorted().flatMap((name) => {
    const change = changeOfScript(before.get(name), after.get(name));
    return change === undefined ? [] : [{ kind: 'script' as const, where: name, change }];
  });
}

interface Script {
  readonly count: number;
  /** What its first comment says of each of its KEYS. */
  readonly keys: readonly string[];
}

/** By their names without the number of KEYS: `promote-9.lua` is `promote`. */
function scriptsOf({ files, read }: LuaPackage): Map<string, Script> {
  return new Map(
    files.flatMap((file) => {
      const [, name, count] = /^(\w+)-(\d+)\.lua$/.exec(file) ?? [];
      if (name === undefined) return [];
      const [comment = ''] = /^--\[\[[^]*?\]\]/.exec(read(file) ?? '') ?? [];
      const keys = [...comment.matchAll(/^\s*(KEYS\[\d+\].*?)\s*$/gm)].map(([, key]) => key!.replaceAll(/\s+/g, ' '));
      return [[name, { count: Number(count), keys }]];
    }),
  );
}

function changeOfScript(before: Script | undefined, after: Script | undefined): string | undefined {
  if (!after) return 'gone';
  if (!before) return `new, with ${after.count} KEYS`;
  if (before.count !== after.count) return `${after.count} KEYS, not ${before.count}`;
  const other = after.keys.filter((key) => !before.keys.includes(key));
  return other.length > 0 ? `other KEYS: ${other.join(', ')}` : undefined;
}

/** An excerpt and the lesson that shows it. */
export interface Shown {
  readonly lesson: string;
  readonly request: ExcerptRequest;
}

/** Excerpts that are gone, have another text, or stand on other lines. */
export function driftOfExcerpts(now: LuaPackage, then: LuaPackage, shown: readonly Shown[]): Drift[] {
  return shown.flatMap(({ lesson, request }) => {
    const change = changeOfExcerpt(cutExcerpt(now.read, request), then, request);
    return change === undefined ? [] : [{ kind: 'excerpt' as const, where: lesson, change }];
  });
}

function changeOfExcerpt(before: Excerpt, then: LuaPackage, request: ExcerptRequest): string | undefined {
  let after: Excerpt;
  try {
    after = cutExcerpt(then.read, request);
  } catch (error) {
    return (error as Error).message;
  }
  if (after.code !== before.code) return `${placeOf(before)} has another text`;
  return placeOf(after) === placeOf(before) ? undefined : `${placeOf(before)} is now ${placeOf(after)}`;
}

function placeOf({ file, first, last }: Excerpt): string {
  return `${file}:${first}–${last}`;
}
