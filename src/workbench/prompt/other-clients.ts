import { CLIENT_NAME } from '#engine/diagnosis/index.ts';
import type { PastedLine } from './pasted-lines.ts';

const WRITE = /^(?:z(?:add|incrby|rem|pop)|set|del|incr|decr|h(?:m?set|del|incr)|[lr](?:push|pop)|s(?:add|rem))/i;
/** A heading such as `# Client 2`, or a prompt such as `B>`. */
const CLIENT = new RegExp(
  String.raw`^[^\w"]{0,20}(${CLIENT_NAME.source}(?! (?:list|id|setname)\b)|[a-z]\d?(?=[\]:>]))`,
  'i',
);

interface ContestedExec {
  /** The index of its line. */
  readonly at: number;
  /** Whether the paste shows that it was aborted. */
  readonly wasAborted: boolean;
}

/** Finds an `EXEC` whose outcome depends on a second client, and which could end differently if one client replayed it. */
export function findContestedExec(found: readonly PastedLine[], lines: readonly string[]): ContestedExec | undefined {
  const lastSwitch = findLastSwitch(lines);
  const watched = new Set<string>();
  let [isQueuing, isContested, willAbort] = [false, false, false];
  for (const { commands, first, end } of found) {
    const [verb = '', ...args] = commands?.[0] ?? [];
    if (/^watch$/i.test(verb)) {
      for (const key of args) watched.add(key);
      isContested ||= first < lastSwitch;
    }
    isQueuing ||= /^multi$/i.test(verb);
    // A write before MULTI aborts the transaction whichever client sends it, so the replay is faithful.
    willAbort ||= !isQueuing && WRITE.test(verb) && watched.has(args[0]!);
    if (/^exec$/i.test(verb) && !willAbort) {
      const reply = lines[end]?.trim() || (lines[end + 1] ?? '');
      const wasAborted = /^[\s>]*\(nil\)/.test(reply);
      if (wasAborted || (isContested && !/^[\s>]*1\) /.test(reply))) return { at: first, wasAborted };
    }
    if (/^(?:exec|discard|unwatch)$/i.test(verb)) {
      watched.clear();
      [isQueuing, isContested, willAbort] = [false, false, false];
    }
  }
  return undefined;
}

/** Returns the index of the last line at which the paste changes to another client, or -1. */
function findLastSwitch(lines: readonly string[]): number {
  let current: string | undefined;
  let last = -1;
  for (const [at, line] of lines.entries()) {
    const client = CLIENT.exec(line)?.[1]?.toLowerCase() ?? current;
    if (current !== undefined && client !== current) last = at;
    current = client;
  }
  return last;
}
