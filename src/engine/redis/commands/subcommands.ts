import { Status, type Reply } from '../protocol/reply.ts';

/** A subcommand such as `CONFIG GET`, run in a context `C`. */
export interface Subcommand<C> {
  /** The arity, counting both the command and the subcommand. */
  readonly arity: number;
  /** The `HELP` text: a usage line, then an indented description. */
  readonly help?: string;
  readonly run: (context: C, args: readonly string[]) => Reply;
}

/** Subcommands by lower-case name. */
export type Subcommands<C> = Readonly<Record<string, Subcommand<C>>>;

/**
 * An entry of a command table for a command that has subcommands, and tells of them: `CONFIG HELP`.
 * @param name the command's, in upper case
 */
export function withSubcommands<C>(name: string, given: Subcommands<C>) {
  const subcommands: Subcommands<C> = { help: { arity: 2, run: () => help(name, given) }, ...given };
  return {
    arity: -2,
    subcommands,
    run: (context: C, [subcommand = '', ...args]: readonly string[]): Reply =>
      subcommands[subcommand.toLowerCase()]?.run(context, args) ?? null,
  };
}

function help<C>(name: string, subcommands: Subcommands<C>): Reply {
  const lines = [
    `${name} <subcommand> [<arg> [value] [opt] ...]. Subcommands are:`,
    ...Object.values(subcommands).flatMap((subcommand) => subcommand.help?.split('\n') ?? []),
    'HELP',
    '    Print this help.',
  ];
  return lines.map((line) => new Status(line));
}
