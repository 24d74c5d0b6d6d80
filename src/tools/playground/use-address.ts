import { useEffect, useRef } from 'react';
import { encodeSession } from '#engine/replay/index.ts';
import { keepOnLeave, keptText } from '#ui/kept-text.ts';
import { EXAMPLE } from './example.ts';
import type { ReplacedSessions } from './replaced-sessions.ts';
import { decodeSession, linkOf } from '#workbench/prompt/link.ts';
import type { CliSession } from '#workbench/prompt/session.ts';

/** The playground's URL for the given link text. */
export function addressOf(link: string): string {
  const url = new URL(window.location.href);
  url.search = '';
  url.hash = link;
  return url.href;
}

/** The link text in the URL's fragment; empty if there is none or the fragment is an anchor. */
function linkInUrl(): string {
  const hash = window.location.hash.slice(1);
  return document.getElementById(hash) ? '' : hash;
}

const STORAGE_KEY = 'playground';
const REPLACED_KEY = 'playground-replaced';

/** Browsers rate-limit `history.replaceState`. */
const URL_THROTTLE_MS = 400;

/**
 * Opens the session in the URL, then keeps the URL in sync with it.
 * @param isChanged whether the reader has done anything
 */
export function useAddress(
  session: CliSession,
  replaced: ReplacedSessions,
  link: string | undefined,
  isChanged: boolean,
): void {
  const written = useRef('');
  /** The saved session while it is being restored, so that leaving early does not lose it. */
  const restoring = useRef<string>(undefined);
  const writtenAt = useRef(-Infinity);
  useEffect(() => {
    const open = (openLink: (text: string) => unknown): void => {
      const text = linkInUrl();
      if (text === written.current || text === '') return;
      written.current = text;
      openLink(text);
    };
    replaced.load(keptText(REPLACED_KEY) ?? '');
    // sessionStorage holds a session that the URL doesn't: it is too long, has lines left out, or gave way to an anchor.
    const kept = keptText(STORAGE_KEY);
    const log = kept === undefined ? undefined : decodeSession(kept, Infinity).log;
    if (log) {
      written.current = linkOf(log) ?? '';
      window.history.replaceState(window.history.state, '', addressOf(written.current));
      restoring.current = kept;
      void session.begin(log)?.then(() => {
        restoring.current = undefined;
      });
    }
    // The page has only shown the example so far, so there is nothing to keep.
    open(session.open);
    const onHashChange = (): void => open((text) => replaced.open(text));
    window.addEventListener('hashchange', onHashChange);
    return () => window.removeEventListener('hashchange', onHashChange);
  }, [session, replaced]);

  useEffect(() => {
    return keepOnLeave(STORAGE_KEY, () => {
      const current = session.link();
      const isInUrl = current === encodeSession(decodeSession(linkInUrl()).log ?? EXAMPLE);
      return restoring.current ?? (isInUrl ? undefined : current);
    });
  }, [session]);

  useEffect(() => keepOnLeave(REPLACED_KEY, replaced.toText), [replaced]);

  useEffect(() => {
    if (!isChanged) return;
    const timer = setTimeout(
      () => {
        written.current = link ?? '';
        writtenAt.current = performance.now();
        window.history.replaceState(window.history.state, '', addressOf(written.current));
      },
      writtenAt.current + URL_THROTTLE_MS - performance.now(),
    );
    return () => clearTimeout(timer);
  }, [link, isChanged]);
}
