import type { Command, CommandTable, Context, Wait } from './command.ts';
import { List } from '../structures/list.ts';
import { ErrorReply, type Reply } from '../protocol/reply.ts';
import { SortedSet } from '../structures/sorted-set.ts';
import { parseTimeout } from '../arguments/timeout.ts';
import type { Value } from '../structures/value.ts';
import { parseSide } from './list.ts';
import { parseMultiPop as parseListMultiPop } from './list-pop.ts';
import { parseMultiPop as parseSortedSetMultiPop } from './sorted-set-pop.ts';

type Words = readonly string[];

/**
 * The commands that wait for an element. Where nobody can wait, in a transaction or a script, they do what their
 * namesakes without the B do.
 */
export const blockingCommands: CommandTable = {
  blpop: popFromFirst('LPOP', isList),
  brpop: popFromFirst('RPOP', isList),
  bzpopmin: popFromFirst('ZPOPMIN', isSortedSet),
  bzpopmax: popFromFirst('ZPOPMAX', isSortedSet),
  blmove: {
    arity: 6,
    write: true,
    run({ call }, [source = '', destination = '', from = '', to = '', timeout = '']) {
      for (const side of [from, to]) parseSide(side);
      parseTimeout(timeout);
      return orThrow(call('LMOVE', source, destination, from, to));
    },
    wait: waitForSource,
  },
  brpoplpush: {
    arity: 4,
    write: true,
    run({ call }, [source = '', destination = '', timeout = '']) {
      parseTimeout(timeout);
      return orThrow(call('RPOPLPUSH', source, destination));
    },
    wait: waitForSource,
  },
  blmpop: {
    arity: -5,
    write: true,
    nilArray: () => true,
    run({ call }, [timeout = '', ...words]) {
      parseListMultiPop(words);
      parseTimeout(timeout);
      return orThrow(call('LMPOP', ...words));
    },
    wait: (_, [timeout = '', ...words]) => waitFor(parseListMultiPop(words).keys, timeout, isList),
  },
  bzmpop: {
    arity: -5,
    write: true,
    nilArray: () => true,
    run({ call }, [timeout = '', ...words]) {
      parseSortedSetMultiPop(words);
      parseTimeout(timeout);
      return orThrow(call('ZMPOP', ...words));
    },
    wait: (_, [timeout = '', ...words]) => waitFor(parseSortedSetMultiPop(words).keys, timeout, isSortedSet),
  },
};

function isList(value: Value): boolean {
  return value instanceof List;
}

function isSortedSet(value: Value): boolean {
  return value instanceof SortedSet;
}

/** A command that takes keys and a timeout, and pops from the first key that has something. */
function popFromFirst(pop: string, isReady: (value: Value) => boolean): Command {
  return {
    arity: -3,
    write: true,
    nilArray: () => true,
    run: ({ call }, args) => {
      parseTimeout(args.at(-1) ?? '');
      for (const key of args.slice(0, -1)) {
        const popped = [orThrow(call(pop, key))].flat();
        if (popped.length > 0 && popped[0] !== null) return [key, ...popped];
      }
      return null;
    },
    wait: (_, args) => waitFor(args.slice(0, -1), args.at(-1), isReady),
  };
}

function waitForSource(_: Context, args: Words): Wait {
  return waitFor(args.slice(0, 1), args.at(-1), isList);
}

function waitFor(keys: Words, timeout = '', isReady: Wait['isReady']): Wait {
  return { keys, timeout: parseTimeout(timeout), isReady };
}

function orThrow(reply: Reply): Reply {
  if (reply instanceof ErrorReply) throw reply;
  return reply;
}
