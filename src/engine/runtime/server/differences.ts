/** Tells the reader where the simulator differs from a real server. */
import { connectionCommands, isRedisCommand, type CommandTable } from '#engine/redis/index.ts';
import type { RunSpec } from '../run-spec.ts';

export type Notify = (message: string) => void;

export const NOTICES = {
  cluster:
    'The lab simulates Redis Cluster with a single node, so there are no redirections or `CROSSSLOT` errors. ' +
    'On a real cluster, a queue’s name or prefix needs a hash tag, such as `{mail}`.',
  sentinel: 'The lab simulates Sentinel with a single server, so there are no replicas and no failover.',
  info: 'The lab’s `INFO` has only a few fields. A real server also reports its memory use, persistence and statistics.',
  keyView: 'The timeline shows the keys of database 0 only.',
  reachable: (address: string): string =>
    `Every address leads to the lab’s Redis, so the connection to \`${address}\` succeeded even if nothing listens ` +
    'there in real life. To see what happens while Redis is down, add a Disconnect fault.',
  servers: (first: string, second: string): string =>
    `The program connects to both \`${first}\` and \`${second}\`. The lab has only one Redis server, ` +
    'so these connections share their keys. Two real servers would not.',
} as const;

const USUAL_PORT = /:63(?:79|80)$/;
const DEAD_HOST = /invalid|non-?exist|not-?exist|no-?such|unreachable|nowhere|wrong|^(?:192\.0\.2|10\.255\.255)\./i;
const HANDLES_OUTAGE = /\.(?:on|once)\(\s*['"`](?:error|reconnecting)|retryStrategy|connectTimeout|enableOfflineQueue/;
const DESCRIBES_OUTAGE =
  /ECONNREFUSED|ENOTFOUND|(?<!when |if |while )\bredis(?: server)? (?:is |was )?(?:down|stopped|offline|un(?:reach|avail)able|(?:not|isn't) (?:running|started))/i;

/** Whether a program may be counting on a connection to fail. An ordinary address in an ordinary program is not. */
export function mayExpectOutage(address: string, { files, faults }: RunSpec): boolean {
  if (faults.some(({ kind }) => kind === 'disconnect')) return false;
  const mentions = (pattern: RegExp): boolean => files.some(({ source }) => pattern.test(source));
  if (!USUAL_PORT.test(address) || DEAD_HOST.test(address) || mentions(DESCRIBES_OUTAGE)) return true;
  return address !== '127.0.0.1:6379' && mentions(HANDLES_OUTAGE);
}

const UNKNOWN = /^-ERR unknown (?:command '([^']*)'|subcommand '([^']*)'\. Try (\w+) HELP)/;

function noticeMissing(words: readonly string[], notify: Notify): void {
  if (!isRedisCommand(words)) return;
  const name = words.join(' ').toUpperCase();
  notify(`\`${name}\` is a real Redis command, but the lab does not simulate it.`);
}

/** Looks at an encoded reply for the refusal of a command that Redis has. */
export function checkReply(bytes: string, notify: Notify): void {
  if (!bytes.startsWith('-')) return;
  const [, command, subcommand, parent] = UNKNOWN.exec(bytes) ?? [];
  if (command) noticeMissing([command], notify);
  else if (parent && subcommand) noticeMissing([parent, subcommand], notify);
}

/** Wraps the scripting commands, because a script's error does not name the command that was missing. */
export function checkScripts(scripting: CommandTable, notify: Notify): CommandTable {
  const checked: Record<string, CommandTable[string]> = {};
  for (const [name, original] of Object.entries(scripting)) {
    checked[name] = {
      ...original,
      run(context, args) {
        const command: typeof context.command = (called) => {
          const found = context.command(called);
          // Redis does not allow connection commands in a script either.
          if (!found && !Object.hasOwn(connectionCommands, called.toLowerCase())) noticeMissing([called], notify);
          return found;
        };
        return original.run({ ...context, command }, args);
      },
    };
  }
  return checked;
}
