import { expect, type Locator, type Page } from '@playwright/test';
import { toText } from '#engine/redis/index.ts';
import { abbreviate } from '#tests/released/keys.ts';
import type { Entries, Recording } from '#tests/released/releases.ts';
import { contentOf } from '../../e2e/figures.ts';

/** Collects the links and saved sessions of one browser tab, each with what the page showed. */
export class Recorder {
  readonly page: Page;
  readonly links: Entries['links'][] = [];
  readonly sessions: Entries['sessions'][] = [];

  constructor(page: Page) {
    this.page = page;
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** Presses a Copy button, and returns the path, query and fragment of the first URL that it copied. */
  async copyLink(button = this.button('Copy link')): Promise<string> {
    const read = (): Promise<string> => this.page.evaluate(() => navigator.clipboard.readText());
    await this.page.evaluate(() => navigator.clipboard.writeText(''));
    await button.click();
    await expect.poll(read).not.toBe('');
    const link = /http:\/\/localhost:\d+([^\s"]+)/.exec(await read())![1]!;
    await this.page.keyboard.press('Escape');
    return link.replaceAll('&amp;', '&');
  }

  /** Records a link with what the figure or tool at the selector `part` is showing now. */
  async addLink(link: string, part: string): Promise<void> {
    if (!this.links.some((earlier) => earlier.link === link)) this.links.push({ link, ...(await this.#read(part)) });
  }

  /**
   * Reloads the page, and records what it had saved under `key` in sessionStorage.
   * @param replace runs before the reload, to move the current session into an undo key such as `playground-replaced`
   */
  async addSession(key: string, part: string, replace?: () => Promise<void>): Promise<void> {
    const shown = await this.#read(part);
    await replace?.();
    await this.page.reload();
    const stored = await this.page.evaluate((name) => sessionStorage.getItem(name), key);
    if (!stored) throw new Error(`${this.page.url()} saved nothing under "${key}".`);
    const text = stored.slice(stored.indexOf('\n') + 1);
    this.sessions.push({ path: new URL(this.page.url()).pathname, key, text, ...shown });
  }

  async #read(part: string): Promise<Recording> {
    const root = this.page.locator(part);
    const { lists } = await contentOf(root);
    const keys = lists
      .filter(({ members }) => members.length > 0)
      .map(({ key, members }) => {
        const entries = members.map(({ member, score }) => (score === undefined ? member! : `${member}=${score}`));
        return `${key}: ${abbreviate(entries.map(toText))}`;
      });
    // The playground's steps are its commands, and the inspector has none.
    const steps = Number((await root.getAttribute('data-step')) ?? (await root.locator('.transcript-line').count()));
    return { part, steps, keys: keys.toSorted() };
  }
}
