/** `npm run -s sim -- --port N`: serves the simulator to redis-cli and other clients. */
import { parseArgs } from 'node:util';
import { exitWith } from '../cli.mjs';
import { serveSimulator } from './serve-simulator.ts';

try {
  const { values } = parseArgs({ options: { port: { type: 'string' } } });
  await serveSimulator(values.port);
} catch (error) {
  exitWith({ message: `${(error as Error).message}\nUsage: npm run -s sim -- --port N (0 picks a free port)` });
}
