/** `npm start`: builds the site unless it is up to date, then serves it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { isBuildCurrent } from '../build/build-record.ts';
import { STAGE_LABEL } from '../build/stages.ts';
import { endWithNpm, exitWith } from '../cli.mjs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const VITE = fileURLToPath(new URL('../build/vite.mjs', import.meta.url));

endWithNpm();
if (isBuildCurrent(ROOT, process.env)) console.log('Nothing has changed since the last build.');
else await build();
await import('./serve.ts');

/** Builds the site and prints its stages. The full log is printed only if the build fails. */
async function build(): Promise<void> {
  console.log('Building the course, which takes about a minute …');
  const start = performance.now();
  const child = spawn(process.execPath, [VITE, 'scripts/build/astro.ts', 'build']);
  const log: string[] = [];
  for (const input of [child.stdout, child.stderr]) {
    createInterface({ input }).on('line', (line) => {
      log.push(line);
      const [, stage] = stripVTControlCharacters(line).split(`[${STAGE_LABEL}] `);
      if (stage) console.log(`  ${stage}`);
      else if (line.startsWith('Another build')) console.log(line);
    });
  }
  const [code] = await once(child, 'close');
  if (code !== 0) exitWith({ message: log.join('\n') });
  console.log(`Built in ${((performance.now() - start) / 1000).toFixed(1)} s.`);
}
