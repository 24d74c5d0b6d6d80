/** Packs the testing package and the starter project, which the site serves as downloads. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { build, type Format } from 'esbuild';
import { packTar } from 'modern-tar';
import { stripRegions } from '#course/lesson/code/example-source.ts';

type Files = Readonly<Record<string, string | Uint8Array>>;

const PACKAGE = 'src/engine/testing';
const STARTER = 'examples/starter';
/** The date that `npm pack` gives every file. With it, the same source always gives the same checksum. */
const MODIFIED = new Date('1985-10-26T08:15:00Z');

/** People commit the tarball, so raise this whenever the package changes. */
const TESTING_VERSION = '0.4.1';

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

async function pack(folder: string, files: Files): Promise<Uint8Array<ArrayBuffer>> {
  const entries = Object.entries(files).map(([name, body]) => ({
    header: { name: `${folder}/${name}`, size: Buffer.byteLength(body), mtime: MODIFIED },
    body,
  }));
  return new Uint8Array(gzipSync(await packTar(entries)));
}

/** Returns the code, and the folders of the third-party packages in it. */
async function bundle(format: Format): Promise<{ code: string; packages: Set<string> }> {
  const { outputFiles, metafile } = await build({
    entryPoints: [`${PACKAGE}/create-redis.ts`],
    bundle: true,
    format,
    platform: 'node',
    target: 'node26',
    preserveSymlinks: true,
    metafile: true,
    write: false,
  });
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.keys(output.inputs));
  const packages = inputs.flatMap((path) => /^node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []);
  return { code: outputFiles[0]!.text, packages: new Set(packages) };
}

export async function packTesting(): Promise<Uint8Array<ArrayBuffer>> {
  const { license, engines } = JSON.parse(read('package.json')) as Record<string, unknown>;
  const manifest = {
    name: '@time-delay-priority/testing',
    description: 'An in-memory Redis for testing BullMQ under fake timers.',
    version: TESTING_VERSION,
    license,
    engines,
    main: './index.cjs',
    types: './index.d.cts',
    exports: { '.': { import: './index.mjs', require: './index.cjs' }, './package.json': './package.json' },
  };
  const [esm, cjs] = await Promise.all([bundle('esm'), bundle('cjs')]);
  const notices = [...esm.packages].map((folder) => `Bundled from ${folder}:\n\n${read(folder, 'LICENSE')}`);
  return pack('package', {
    'package.json': `${JSON.stringify(manifest, null, 2)}\n`,
    'index.mjs': esm.code,
    'index.cjs': cjs.code,
    'index.d.mts': read(PACKAGE, 'types.d.ts'),
    'index.d.cts': read(PACKAGE, 'types.d.ts'),
    'README.md': read(PACKAGE, 'README.md'),
    LICENSE: [read('LICENSE'), ...notices].join('\n'),
  });
}

export async function packStarter(): Promise<Uint8Array<ArrayBuffer>> {
  const names = globSync('**', { cwd: STARTER, exclude: ['node_modules', 'testing.tgz', 'package-lock.json'] })
    .filter((name) => statSync(join(STARTER, name)).isFile())
    .toSorted();
  const files = names.map((name) => [name.replaceAll('\\', '/'), stripRegions(read(STARTER, name))]);
  return pack('starter', { ...Object.fromEntries(files), 'testing.tgz': await packTesting() });
}
