import { ErrorReply, Status, toText, type Effect, type Reply } from '#engine/redis/index.ts';
import { clip } from '../describe-error.ts';
import { isScript } from '../trial-server.ts';
import { readReply } from './read-reply.ts';
import type { CommandEvent } from './recorder.ts';
import { mentions } from './snapshot.ts';
import type { TracedCommand } from './trace.ts';

export interface DescribedCommand extends TracedCommand {
  /** The whole command if it names one of the jobs, because its score or options may be the fault. Otherwise its name and key. */
  readonly label: string;
  /** What a script or transaction ran. */
  readonly commands: TracedCommand[];
}

/** @param ids the jobs that the run is about */
export function describeCommand(event: CommandEvent, source: string, ids: readonly string[]): DescribedCommand {
  const { request, effects, scripts, states } = event;
  const { name, words } = request;
  const reply = readReply(request);
  const script = isScript(name) ? (scripts[0]?.script.text ?? words[1] ?? '') : undefined;
  const failedLine = reply instanceof ErrorReply ? /user_script:(\d+)/.exec(reply.message)?.[1] : undefined;
  const common = {
    reply: reply === undefined ? 'blocked' : reply === null && name === 'EXEC' ? 'nil (aborted)' : formatReply(reply),
    isFaulty: reply instanceof ErrorReply,
    line: (script && failedLine && findLine(source, script, Number(failedLine))) || request.line || undefined,
  };
  if (script !== undefined) {
    const commands = (scripts[0]?.commands ?? []).map((sent, index) => ({
      ...describeInner(sent, findMove(states, index)),
      line: findLine(source, script, sent.line),
    }));
    return { ...common, label: `${name} script`, text: formatWords([name, 'script', ...words.slice(2)]), commands };
  }
  if (name === 'EXEC') {
    const commands = effects.map((effect, index) => describeInner(effect, findMove(states, index)));
    return { ...common, label: 'MULTI … EXEC', text: 'MULTI … EXEC', commands };
  }
  const isWhole = words.length <= 2 || words.some((word) => ids.some((id) => mentions(word, id)));
  const label = isWhole ? formatWords(words) : `${formatWords(words.slice(0, 2))} …`;
  return { ...common, label: clip(label, 100), text: formatWords(words), move: findMove(states, 0), commands: [] };
}

function describeInner({ words, reply }: Pick<Effect, 'words' | 'reply'>, move: TracedCommand['move']): TracedCommand {
  return { text: formatWords(words), reply: formatReply(reply), isFaulty: reply instanceof ErrorReply, move };
}

function findMove(states: CommandEvent['states'], effect: number): TracedCommand['move'] {
  const [before, after] = [states[effect]?.places, states[effect + 1]?.places];
  return before && after && `${before}` !== `${after}` ? { before, after } : undefined;
}

function formatWords([name = '', ...args]: readonly string[]): string {
  return clip(toText([name.toUpperCase(), ...args.slice(0, 20).map((word) => word.slice(0, 200))].join(' ')), 200);
}

function formatReply(reply: Reply): string {
  if (reply instanceof ErrorReply) return clip(toText(reply.message.replace(/ script: [\da-f]{40}.*$/, '')), 120);
  if (reply instanceof Status) return clip(reply.text);
  if (!Array.isArray(reply)) return reply === null ? 'nil' : clip(toText(String(reply).slice(0, 200)), 60);
  const shown = [...reply.slice(0, 4).map(formatReply), ...(reply.length > 4 ? ['…'] : [])];
  return `[${clip(shown.join(', '), 120)}]`;
}

/**
 * Finds a line of a script in the reader's file by its text, because scripts are often assembled from pieces.
 * @returns a 1-based line; undefined if the text is not there
 */
function findLine(source: string, script: string, scriptLine: number): number | undefined {
  const scriptLines = script.split('\n').map((text) => toText(text).trim());
  const lines = source.split('\n');
  const isAt = (index: number, offset: number): boolean => {
    const text = scriptLines[scriptLine - 1 + offset];
    return Boolean(text && lines[index + offset]?.includes(text));
  };
  // The same line may appear in several scripts, so prefer the copy with the same neighbours.
  const score = (index: number): number => [-2, -1, 1, 2].filter((offset) => isAt(index, offset)).length;
  const [best] = [...lines.keys()].filter((index) => isAt(index, 0)).toSorted((a, b) => score(b) - score(a));
  return best === undefined ? undefined : best + 1;
}
