import { listen } from '../scripts/serve/listen.mjs';

/** The course is on `localhost`: to a browser this is another site. */
export const ANOTHER_SITE = 'http://127.0.0.1';

/** Serves an article of another site that has some HTML in it. */
export async function articleWith(html: string): Promise<{ address: string; close: () => void }> {
  const text = `<!doctype html><title>An article</title><a href="#a">before</a>${html}<a href="#b">after</a>`;
  const { port, close } = await listen('0', (_request, response) => {
    response.setHeader('Content-Type', 'text/html;charset=utf-8').end(text);
  });
  return { address: `${ANOTHER_SITE}:${port}/`, close };
}
