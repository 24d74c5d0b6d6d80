import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Runs an ES module in a new Node process, with Redis on a loopback port. Rejects if it exits with an error. */
export function runProgram(source: string, redisPort: number): Promise<{ stdout: string; stderr: string }> {
  const env = { PATH: process.env.PATH, REDIS_PORT: String(redisPort), NODE_COMPILE_CACHE: 'node_modules/.cache/node' };
  return promisify(execFile)(process.execPath, ['--input-type=module', '--eval', source], { env, timeout: 50_000 });
}
