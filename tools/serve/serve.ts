/** Serves what is built in `dist/` on http://localhost:PORT/, under its base path, until it is interrupted. */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { endWithNpm, exitWith } from '../cli.mjs';
import { listen } from './listen.mjs';
import { basePathIn, site } from './site.ts';

const dist = fileURLToPath(new URL('../../dist/', import.meta.url));
const notFoundPage = `${dist}404.html`;
if (!existsSync(notFoundPage)) exitWith(new Error('Nothing is built yet: npm run build'));

endWithNpm();
const { port } = await listen(process.env.PORT, site(dist)).catch(exitWith);
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(0));
console.log(
  `Serving the course until Ctrl-C: http://localhost:${port}${basePathIn(readFileSync(notFoundPage, 'utf8'))}`,
);
