import { execFileSync } from 'node:child_process';
import { version } from '../../../package.json' with { type: 'json' };

/** Which course this is: its version and, where it is built in a clone, the commit. Build time only. */
export const VERSION = [version, ...commit()].join(', commit ');

function commit(): string[] {
  try {
    return [execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8', stdio: 'pipe' }).trim()];
  } catch {
    return [];
  }
}
