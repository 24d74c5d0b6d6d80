/** Recognises pastes that would give a misleading result if they ran as they are. */
import { findLuaScript, plainTypography, startsWithCommand, usesScriptApi } from '#engine/diagnosis/index.ts';
import { findContestedExec } from './other-clients.ts';
import type { PastedLine } from './pasted-lines.ts';

export interface Refusal {
  readonly problem: string;
  /** A corrected text that the reader can put in the field, and what to do with it. */
  readonly correction?: { readonly label: string; readonly text: string; readonly hint: string };
  /** The path of the note that explains the problem. */
  readonly lesson?: string;
}

const CHARACTER_NAMES: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/[“”„‘’‚]/, 'a curly quote ($&)'],
  [/[‐‑–—−]/, 'a dash ($&) instead of a hyphen'],
  [/[\u00A0\u202F]/, 'a no-break space'],
  [/[\u2000-\u200A\u3000]/, 'a typographic space'],
  [/[\u200B\u2060\uFEFF]/, 'an invisible character'],
];

/** Offers to wrap a Lua script in `EVAL`, with a placeholder for each key and argument that it reads. */
export function refuseLua(text: string): Refusal | undefined {
  const script = findLuaScript(text);
  if (script === undefined) return undefined;
  const keys = placeholders(script, 'KEYS', 'key');
  const values = [...keys, ...placeholders(script, 'ARGV', 'arg')];
  return {
    problem: 'This looks like a Lua script. Redis runs scripts with EVAL.',
    correction: {
      label: 'Wrap it in EVAL',
      text: [`EVAL "${script.replaceAll(/["\\]/g, String.raw`\$&`)}"`, keys.length, ...values].join(' '),
      hint: values.length > 0 ? `Replace ${values.join(', ')} with your own values, then press Run.` : 'Press Run.',
    },
  };
}

function placeholders(script: string, table: 'KEYS' | 'ARGV', name: string): string[] {
  const uses = script.matchAll(new RegExp(String.raw`\b${table}\b(?!["'])(?:\[ ?(\d\d?) ?\])?`, 'g'));
  const length = Math.max(0, ...Array.from(uses, ([, index = '1']) => Number(index)));
  return Array.from({ length }, (_, index) => `${name}${index + 1}`);
}

/** Explains why none of the commands that were `found` in the lines should run. */
export function refuseCommands(found: readonly PastedLine[], lines: readonly string[]): Refusal | undefined {
  return (
    refuseMixedLua(found) ?? refuseTypography(found, lines) ?? refuseShell(found) ?? refuseOtherClients(found, lines)
  );
}

function refuseMixedLua(found: readonly PastedLine[]): Refusal | undefined {
  // The lines after an EVAL whose quotes are wrong are its script.
  if (found.some(({ text }) => /\beval\s+[“‘]/i.test(text))) return undefined;
  // A script that has its own quotes inside those of an EVAL or another language leaves the line unreadable.
  const line = found.find(
    ({ prompt, text, commands }) =>
      usesScriptApi(text) && (!commands || (prompt === undefined && !startsWithCommand(text.replace('"', '')))),
  );
  return (
    line && {
      problem: `Line ${line.first + 1} has Lua that isn’t correctly quoted. Paste the script on its own to wrap it in EVAL.`,
    }
  );
}

function refuseShell(found: readonly PastedLine[]): Refusal | undefined {
  const line = found.find(({ refusal }) => refusal);
  return line && { problem: `Line ${line.first + 1}: ${line.refusal}` };
}

/** Names the first typographic character of each kind, and offers to replace them all. */
function refuseTypography(found: readonly PastedLine[], lines: readonly string[]): Refusal | undefined {
  const corrected = [...lines];
  const faults = new Map<string, string>();
  for (const { first, end, text } of found) {
    const typed = text.trim();
    const plain = plainTypography(` ${typed}`).slice(1);
    if (plain === typed) continue;
    // A script in curly quotes continues past the end of its first line.
    const closing = /\s[“‘][^”’]*$|\s“[^”]*$/.test(typed)
      ? lines.findIndex((line, at) => at >= end && /[”’] \d/.test(line))
      : -1;
    const source = corrected.slice(first, Math.max(end, closing + 1));
    corrected.splice(first, source.length, ...plainTypography(source.join('\n')).split('\n'));
    for (const [pattern, name] of CHARACTER_NAMES) {
      if (faults.has(name) || typed.split(pattern).length === plain.split(pattern).length) continue;
      faults.set(name, `Line ${first + 1} has ${pattern.exec(typed)![0].replace(pattern, name)}.`);
    }
  }
  if (faults.size === 0) return undefined;
  return {
    problem: `${[...faults.values()].join(' ')} Redis reads such characters as data. To keep one, put its value in straight quotes.`,
    correction: {
      label: 'Use plain characters',
      text: corrected.join('\n').trim(),
      hint: 'Check the commands, then press Run.',
    },
  };
}

function refuseOtherClients(found: readonly PastedLine[], lines: readonly string[]): Refusal | undefined {
  const exec = findContestedExec(found, lines);
  if (!exec) return undefined;
  const cause = exec.wasAborted ? 'was aborted because a watched key changed' : 'depends on what another client does';
  return {
    problem: `The EXEC on line ${exec.at + 1} ${cause}. The playground has only one client, so it can’t replay that. To see an abort, put the other client’s write between WATCH and MULTI.`,
    lesson: '/field-notes/watch-aborts/',
  };
}
