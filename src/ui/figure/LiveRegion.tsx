import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';

/** A drag is announced once it has paused for this long, in ms. */
const DEBOUNCE_MS = 150;

interface LiveRegionProps {
  /** Each increase triggers an announcement, even of the same text. */
  readonly turn: number;
  /** Postpones the announcement, so that playback announces only its outcome. */
  readonly isWaiting: boolean;
  readonly sentences: readonly (string | undefined)[];
}

export function LiveRegion({ turn, isWaiting, sentences }: LiveRegionProps): ReactNode {
  const [spoken, setSpoken] = useState<{ readonly turn: number; readonly text: string }>();
  const speak = useEffectEvent(() =>
    setSpoken({ turn, text: sentences.filter(Boolean).join(' ').replaceAll('`', '') }),
  );
  useEffect(() => {
    if (turn === 0 || isWaiting) return;
    const timer = setTimeout(() => speak(), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [turn, isWaiting]);
  return (
    <p className="visually-hidden" role="status" aria-live="polite">
      {spoken?.turn === turn && <span>{spoken.text}</span>}
    </p>
  );
}
