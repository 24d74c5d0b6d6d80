import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';

/** A drag is announced once it has paused for this long, in ms. */
const DEBOUNCE_MS = 150;

interface LiveRegionProps {
  /** Each increase triggers an announcement, even of the same text. */
  readonly turn: number;
  /** Postpones the announcement, so that playback announces only its outcome. */
  readonly isWaiting: boolean;
  readonly sentences: readonly (string | undefined)[];
  /** How many times something has been copied. Each is announced too. */
  readonly copies: number;
}

export function LiveRegion({ turn, isWaiting, sentences, copies }: LiveRegionProps): ReactNode {
  const [spoken, setSpoken] = useState({ turn, copies, text: '' });
  if (spoken.copies !== copies) setSpoken({ turn, copies, text: 'Copied to the clipboard.' });
  const speak = useEffectEvent(() =>
    setSpoken({ turn, copies, text: sentences.filter(Boolean).join(' ').replaceAll('`', '') }),
  );
  useEffect(() => {
    if (turn === 0 || isWaiting) return;
    const timer = setTimeout(() => speak(), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [turn, isWaiting]);
  return (
    <p className="visually-hidden" role="status" aria-live="polite">
      {spoken.turn === turn && spoken.text && <span key={copies}>{spoken.text}</span>}
    </p>
  );
}
