import type { CommandTable, Context } from './command.ts';
import { SYNTAX_ERROR, wrongArity } from '../protocol/errors.ts';
import { parseInteger } from '../numbers/integer.ts';
import { ErrorReply, OK, Status, type Reply } from '../protocol/reply.ts';
import type { Keyspace } from '../structures/keyspace.ts';

type Words = readonly string[];

const DB_OUT_OF_RANGE = new ErrorReply('ERR DB index is out of range');
const INT32_MAX = 2n ** 31n - 1n;
const INT32_MIN = -(2n ** 31n);
const NOT_INT32 = new ErrorReply(`ERR value is out of range, value must between ${INT32_MIN} and ${INT32_MAX}`);

function ping(_: Context, [message, ...rest]: Words): Reply {
  if (rest.length > 0) throw wrongArity('ping');
  return message ?? new Status('PONG');
}

/** Seconds and microseconds. */
function time({ now }: Context): Reply {
  return [String(Math.floor(now / 1000)), String((now % 1000) * 1000)];
}

function select({ databases }: Context, [word = '']: Words): Reply {
  const index = parseInteger(word);
  if (index < INT32_MIN || index > INT32_MAX) throw NOT_INT32;
  if (index < 0 || index >= databases.count) throw DB_OUT_OF_RANGE;
  databases.selected = Number(index);
  return OK;
}

function flush(keyspaces: readonly Keyspace[], words: Words): Reply {
  if (words.length > 1 || !['async', 'sync', undefined].includes(words[0]?.toLowerCase())) throw SYNTAX_ERROR;
  for (const db of keyspaces) db.clear();
  return OK;
}

/** Commands that only check that the server answers. */
export const probeCommands: CommandTable = {
  ping: { arity: -1, run: ping },
  echo: { arity: 2, run: (_, [message = '']) => message },
  time: { arity: 1, run: time },
};

/** The server and its databases as a whole. */
export const serverCommands: CommandTable = {
  select: { arity: 2, run: select },
  dbsize: { arity: 1, run: ({ db }) => db.size },
  // In a read-only script it counts as a write.
  publish: {
    arity: 3,
    write: true,
    run: ({ clients }, [channel = '', message = '']) => clients.publish?.(channel, message) ?? 0,
  },
  flushall: {
    arity: -1,
    write: true,
    run: ({ databases }, words) =>
      flush(
        databases.entries().map(([, db]) => db),
        words,
      ),
  },
  flushdb: { arity: -1, write: true, run: ({ db }, words) => flush([db], words) },
};
