import { encodeSession, historyOf, type Action, type History } from '#engine/replay/index.ts';
import { Store } from '#lib/store.ts';
import { decodeSession, linkOf } from '#workbench/prompt/link.ts';
import type { CliSession } from '#workbench/prompt/session.ts';
import { EXAMPLE } from './example.ts';

/** Replaces the playground's session, and keeps every one that it replaces for "Restore session". */
export class ReplacedSessions {
  readonly #session: CliSession;
  /** The most recently replaced is last. Restoring one leaves it here, so no sequence of presses can lose it. */
  readonly #store = new Store<readonly History[]>([]);

  constructor(session: CliSession) {
    this.#session = session;
  }

  readonly all = (): readonly History[] => this.#store.get();

  /** @returns a function that unsubscribes */
  readonly subscribe = (listener: () => void): (() => void) => this.#store.subscribe(listener);

  begin(log: readonly Action[], announcement: string): void {
    void this.#session.swap((current) => {
      this.#keep(current);
      return historyOf(log);
    }, announcement);
  }

  /** Opens link text. The browser's Back leads to the link of a replaced session, which then returns as it was typed. */
  open(link: string): void {
    const typed = this.all().findLast(({ log, position }) => linkOf(log.slice(0, position)) === link);
    void this.#session.swap((current) => {
      this.#keep(current);
      return typed ?? current;
    });
    if (!typed) void this.#session.open(link);
  }

  /** Restores the session that was replaced last. Repeating this goes through the earlier ones, and then round again. */
  restore(): void {
    void this.#session.swap((current) => {
      const index = this.#indexOf(current);
      const previous = this.all().at(Math.max(index, 0) - 1) ?? current;
      if (index === -1) this.#keep(current);
      else this.#store.set(this.all().with(index, current));
      return previous;
    }, 'Previous session restored.');
  }

  /** A line for each session, oldest first: how many of its steps are applied, a space and its link text. */
  toLines(): string[] {
    return this.all().map(({ log, position }) => `${position} ${encodeSession(log)}`);
  }

  /** Reads a text made of {@link toLines}, skipping any damaged line. */
  load(text: string): void {
    this.#store.set(
      text.split('\n').flatMap((line) => {
        const [, position, link = ''] = /^(\d+) (.*)$/.exec(line) ?? [];
        const { log } = decodeSession(link, Infinity);
        return log ? [{ log, position: Math.min(Number(position), log.length) }] : [];
      }),
    );
  }

  #keep(history: History): void {
    if (history.log.length === 0 || isSame(history.log, EXAMPLE)) return;
    this.#store.set([...this.all().filter(({ log }) => !isSame(log, history.log)), history]);
  }

  #indexOf(history: History): number {
    return this.all().findIndex(({ log }) => isSame(log, history.log));
  }
}

/** Compares by content, because a reload or a link creates new actions. */
export function isSame(a: readonly Action[], b: readonly Action[]): boolean {
  return a === b || (a.length === b.length && a.every((action, at) => isSameAction(action, b[at]!)));
}

function isSameAction(a: Action, b: Action): boolean {
  return a.name === b.name && a.args.length === b.args.length && a.args.every((arg, at) => arg === b.args[at]);
}
