import { readdirSync, readFileSync } from 'node:fs';
import { toText } from '#engine/redis/index.ts';
import type { Content, Paste, PastedReply } from '../parse/index.ts';

export interface Fixture {
  readonly file: string;
  readonly name: string;
  readonly text: string;
  readonly expected: readonly string[];
}

const folder = new URL('../parse/pastes/', import.meta.url);

/** Each fixture is a `## name` line, the pasted text, and one `→` line per expected reply or problem. */
export const FIXTURES: readonly Fixture[] = readdirSync(folder).flatMap((file) => {
  const [, ...samples] = readFileSync(new URL(file, folder), 'utf8').split(/^## /m);
  return samples.map((sample) => {
    const [name = '', ...lines] = sample.trimEnd().split('\n');
    const end = lines.findIndex((line) => line.startsWith('→'));
    return { file, name, text: lines.slice(0, end).join('\n'), expected: lines.slice(end) };
  });
});

/** Formats a parsed paste as a fixture's `→` lines. */
export function describePaste({ replies, problems }: Paste): string[] {
  const found = [...replies.map(describeReply), ...problems.map(({ line, message }) => `line ${line}: ${message}`)];
  return found.map((text) => `→ ${text}`);
}

function describeReply({ command, content }: PastedReply): string {
  return (command ? `${toText(command.join(' '))}: ` : '') + describeContent(content);
}

function describeContent(content: Content): string {
  switch (content.kind) {
    case 'scored':
      return content.entries.map(({ member, score }) => `${toText(member)} = ${score}`).join(', ');
    case 'members':
      return `[${content.members.map(toText).join(', ')}]`;
    case 'fields':
      return `{${[...content.fields].map(([field, value]) => `${toText(field)}: ${toText(value)}`).join(', ')}}`;
    case 'value':
      return toText(content.value);
    case 'error':
      return `error ${content.message}`;
    default:
      return content.kind;
  }
}
