import { useEffect, useEffectEvent, useRef } from 'react';
import { encodeSession } from '#engine/replay/index.ts';
import { keepWithReplaced, replacedName } from '#ui/kept-replaced.ts';
import { keptText, onLeave } from '#ui/kept-text.ts';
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
  const writtenAt = useRef<number>(undefined);
  /** While a link or a saved session is loading, what to save instead of the old session that is still on screen. */
  const opening = useRef<{ readonly kept: string | undefined }>(undefined);

  const write = useEffectEvent((text: string): void => {
    written.current = text;
    writtenAt.current = performance.now();
    window.history.replaceState(window.history.state, '', addressOf(text));
  });

  useEffect(() => {
    const markOpening = (kept?: string): void => {
      const mark = { kept };
      opening.current = mark;
      void Promise.resolve(session.settled()).then(() => {
        if (opening.current === mark) opening.current = undefined;
      });
    };
    const open = (openLink: (text: string) => unknown): void => {
      const text = linkInUrl();
      if (text === written.current || text === '') return;
      written.current = text;
      openLink(text);
      markOpening();
    };
    replaced.load(keptText(replacedName(STORAGE_KEY)) ?? '');
    // The URL lacks a session that is too long, has private lines, was replaced by an anchor or changed during a reload.
    const kept = keptText(STORAGE_KEY);
    const log = kept === undefined ? undefined : decodeSession(kept, Infinity).log;
    if (log) {
      write(linkOf(log) ?? '');
      void session.begin(log);
      markOpening(kept);
    }
    // The page has only shown the example so far, so there is nothing to keep.
    open(session.open);
    const onHashChange = (): void => open((text) => replaced.open(text));
    window.addEventListener('hashchange', onHashChange);
    return () => window.removeEventListener('hashchange', onHashChange);
  }, [session, replaced]);

  useEffect(() => {
    const textToKeep = (): string | undefined => {
      if (opening.current) return opening.current.kept;
      const current = session.link();
      // A reload ignores any URL that was written after it began, so the URL can't be trusted once we have written it.
      if (writtenAt.current !== undefined) return current;
      return current === encodeSession(decodeSession(linkInUrl()).log ?? EXAMPLE) ? undefined : current;
    };
    return onLeave(() =>
      keepWithReplaced(STORAGE_KEY, textToKeep(), replaced.toLines().toReversed(), (lines) =>
        lines.toReversed().join('\n'),
      ),
    );
  }, [session, replaced]);

  useEffect(() => {
    if (!isChanged) return;
    const delay = (writtenAt.current ?? -Infinity) + URL_THROTTLE_MS - performance.now();
    const timer = setTimeout(() => write(link ?? ''), delay);
    return () => clearTimeout(timer);
  }, [link, isChanged]);
}
