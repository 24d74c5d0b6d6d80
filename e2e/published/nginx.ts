import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Child } from '#tests/helpers/child.ts';

/** Where Debian puts the module that sends .br files. */
const BROTLI = '/usr/lib/nginx/modules/ngx_http_brotli_static_module.so';
const hasBrotli = existsSync(BROTLI);

interface Nginx {
  /** The Unix socket that it listens on, so that no port can be taken. */
  readonly socketPath: string;
  /** What it can send, as an Accept-Encoding. */
  readonly codings: string;
  readonly stop: () => Promise<void>;
}

/**
 * Starts nginx with `deploy/nginx.conf`, configured as docs/using/deployment.md describes, beside a default site like Debian's.
 * @param base the site's base path without a slash at its end
 */
export async function startNginx(program: string, dist: string, base: string): Promise<Nginx> {
  const folder = mkdtempSync(join(tmpdir(), 'nginx-'));
  const socketPath = join(folder, 'socket');
  // The site's folder stands in the root's, by the name that its base path has.
  const root = base ? folder : resolve(dist);
  if (base) symlinkSync(resolve(dist), join(folder, base));
  const site = readFileSync('deploy/nginx.conf', 'utf8')
    .replace('listen 80;', `listen unix:${socketPath};`)
    .replace('listen [::]:80;', '')
    .replace('set $base "";', `set $base "${base}";`)
    .replace('root /srv/course;', `root ${root};`)
    .replace('# brotli_static on;', hasBrotli ? 'brotli_static on;' : '');
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${folder};`);
  writeFileSync(
    join(folder, 'nginx.conf'),
    `${hasBrotli ? `load_module ${BROTLI};` : ''}
    daemon off; master_process off; pid ${folder}/pid; error_log stderr notice;
    events {}
    http { access_log off; ${temporary.join(' ')} ${site}
      server { listen unix:${socketPath} default_server; server_name _; return 200 "Welcome to nginx!"; }
    }`,
  );
  // It says on stderr that it is ready.
  const command = ['-c', 'exec "$0" "$@" 2>&1', program, '-p', folder, '-c', join(folder, 'nginx.conf')];
  const child = await Child.start('sh', command, /event method/);
  const stop = async (): Promise<void> => {
    await child.stop();
    rmSync(folder, { recursive: true });
  };
  return { socketPath, codings: hasBrotli ? 'gzip, br' : 'gzip', stop };
}
