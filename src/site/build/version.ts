import { execFileSync } from 'node:child_process';
import manifest from '../../../package.json' with { type: 'json' };

/** The package version, plus the commit when built from a clone. Build time only. */
export const VERSION = [manifest.version, ...commit()].join(', commit ');

function commit(): string[] {
  try {
    return [execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8', stdio: 'pipe' }).trim()];
  } catch {
    return [];
  }
}
