import { HELP_TABLE } from './help-table.ts';

/** What there is to say about a command. */
export interface CommandHelp {
  readonly name: string;
  readonly group: string;
  /** The words after the name. */
  readonly syntax: string;
  readonly summary: string;
}

/** Every command, by its name in upper case. */
export const COMMANDS: ReadonlyMap<string, CommandHelp> = new Map(
  Object.entries(HELP_TABLE).flatMap(([group, lines]) =>
    lines
      .trim()
      .split('\n')
      .map((line) => {
        const [, name = '', syntax = '', summary = ''] = /^(\S+?)(?: ([^;]*))?; (.*)$/.exec(line) ?? [];
        return [name, { name, group, syntax, summary }] as const;
      }),
  ),
);

/** What the simulator's table says of a command. */
export interface TableEntry {
  readonly arity: number;
  readonly isWrite: boolean;
  readonly waits: boolean;
}

/**
 * The answer to `HELP …`, as redis-cli sets it: a command, a group such as `@list`, or nothing.
 * @param words a command, which its subcommand may follow
 * @param entry undefined where the first names no command of the simulator's
 */
export function help(words: readonly string[], entry: TableEntry | undefined): string {
  const [topic = ''] = words;
  const command = COMMANDS.get(topic.toUpperCase());
  if (command && entry) return describe(command, entry);
  const group = topic.replace(/^@/, '').replace('_', '-').toLowerCase();
  const members = [...COMMANDS.values()].filter((member) => member.group === group);
  if (members.length > 0) return members.map((member) => `\n  ${heading(member)}\n  ${member.summary}`).join('\n');
  const groups = Object.keys(HELP_TABLE).map((known) => `@${known}`);
  const start =
    topic === ''
      ? 'Type HELP followed by a command or a group, for example:'
      : `No help found for ${words.join(' ').toUpperCase()}. Try a command or a group, for example:`;
  return `${start}\n  HELP ZADD, HELP @list\n  groups: ${groups.join(' ')}`;
}

function describe(command: CommandHelp, { arity, isWrite, waits }: TableEntry): string {
  const count = arity < 0 ? `${-arity - 1} or more` : `${arity - 1}`;
  const lines = [
    heading(command),
    `summary: ${command.summary}`,
    `group: ${command.group}`,
    `arguments: ${count}`,
    `write command: ${isWrite ? 'yes' : 'no'}`,
  ];
  if (waits) lines.push('blocking: times out immediately in the playground, because you are the only client');
  return lines.map((line) => `  ${line}`).join('\n');
}

/** The name and the words that may follow it. */
export function heading({ name, syntax }: Pick<CommandHelp, 'name' | 'syntax'>): string {
  return `${name} ${syntax}`.trim();
}
