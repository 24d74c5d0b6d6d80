/** The installed package's command line. */
import { parseArgs } from 'node:util';
import { PORT_FLAG, PORT_VARIABLE } from '../serve/port.mjs';
import { serveCourse } from '../serve/serve-course.ts';
import { serveSimulator } from '../serve/serve-simulator.ts';

const HELP = `Usage: time-delay-priority [command] [options]

An interactive course on Redis sorted sets.

Commands:
  serve          Serve the course at http://localhost:4321/ (default)
  sim            Serve the Redis simulator at 127.0.0.1:6379, for any Redis client

Options:
  -p, --port N   Listen on port N; 0 picks a free port. "serve" also reads PORT.
  -h, --help     Show this help
  -v, --version  Show the version`;

const OPTIONS = {
  port: { type: 'string', short: 'p' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'v' },
} as const;

interface Installation {
  readonly version: string;
  /** The folder that holds the built site. */
  readonly dist: URL;
}

/**
 * Runs a command. For a server, resolves once it is listening.
 * @throws {Error} with a message for the user, if the arguments are invalid or the server cannot start
 */
export async function runCli(args: string[], { version, dist }: Installation): Promise<void> {
  // Strict mode's errors suggest passing an unknown option after "--", which would not help here.
  const { values, positionals, tokens } = parseArgs({ args, options: OPTIONS, strict: false, tokens: true });
  for (const token of tokens) {
    if (token.kind === 'option' && !Object.hasOwn(OPTIONS, token.name)) {
      throw usageError(`Unknown option "${token.rawName}".`);
    }
  }
  if (values.help) return console.log(HELP);
  if (values.version) return console.log(version);

  const [command = 'serve', extra] = positionals;
  const { port } = values;
  if (command !== 'serve' && command !== 'sim') throw usageError(`Unknown command "${command}".`);
  if (extra !== undefined) throw usageError(`Unexpected argument "${extra}".`);
  if (typeof port === 'boolean' || port === '') throw usageError('--port needs a number.');

  if (command === 'sim') return serveSimulator(port);
  if (port === undefined && process.env.PORT) return serveCourse(dist, process.env.PORT, PORT_VARIABLE);
  return serveCourse(dist, port, PORT_FLAG);
}

function usageError(message: string): Error {
  return new Error(`${message} Run "time-delay-priority --help" for usage.`);
}
