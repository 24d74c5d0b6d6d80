import { expect, test } from 'vitest';
import { Scripting } from '#engine/lua/index.ts';
import { COMMANDS, help, type CommandHelp } from './help.ts';
import { Cli } from './cli.ts';

const cli = new Cli(Scripting);
const answer = (...words: string[]): string => help(words, cli.tableEntry(words[0]!));

test('there is help for every command of the table, and for no other', () => {
  expect([...COMMANDS.keys()].toSorted()).toEqual(cli.commandNames.map((name) => name.toUpperCase()).toSorted());
});

/**
 * How many words a syntax needs, the name included, and negative where more may follow, as a command table says it.
 */
function arityOf({ syntax }: Pick<CommandHelp, 'syntax'>): number {
  const needed = syntax.replaceAll(/<[^>]*>/g, 'choice');
  let withoutOptions = needed;
  while (withoutOptions.includes('[')) withoutOptions = withoutOptions.replaceAll(/\[[^[\]]*\]/g, '');
  const count = 1 + withoutOptions.split(' ').filter(Boolean).length;
  return withoutOptions === needed ? count : -count;
}

test.each([...COMMANDS.values()])('what $name says of its words fits the table', (command) => {
  expect(arityOf(command)).toBe(cli.tableEntry(command.name)?.arity);
});

test('HELP answers from the table, in redis-cli’s layout', () => {
  expect(answer('zpopmin')).toBe(
    [
      '  ZPOPMIN key [count]',
      '  summary: Pops the members with the lowest scores',
      '  group: sorted-set',
      '  arguments: 1 or more',
      '  write command: yes',
    ].join('\n'),
  );
  expect(answer('BLPOP')).toContain('blocking: times out immediately');
  expect(answer('@transactions')).toContain('EXEC');
  expect(answer('script', 'load')).toContain('SCRIPT <LOAD');
  expect(answer('nonsense')).toContain('No help found for NONSENSE.');
});
