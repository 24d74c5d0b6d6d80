import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';

/** A drag is announced once it has paused for this long, in ms. */
const DEBOUNCE_MS = 150;

interface LiveRegionProps {
  /** Each increase triggers an announcement, even of the same text. */
  readonly turn: number;
  /** Postpones the outcome, so that playback announces only its end. */
  readonly isWaiting: boolean;
  /** Announced instead of the outcome, to say that something slow has begun. */
  readonly notice: string | undefined;
  readonly outcome: readonly (string | undefined)[];
  /** What to do next. It follows the outcome, unless it is the last one that the reader was given. */
  readonly prompt?: string | undefined;
  /** How many times something has been copied. Each is announced too. */
  readonly copies?: number;
}

export function LiveRegion({ turn, isWaiting, notice, outcome, prompt, copies = 0 }: LiveRegionProps): ReactNode {
  const [spoken, setSpoken] = useState({ turn, copies, prompt, text: '' });
  if (spoken.copies !== copies) setSpoken({ ...spoken, turn, copies, text: 'Copied to the clipboard.' });
  const speak = useEffectEvent(() => {
    if (notice) return setSpoken({ ...spoken, turn, text: notice });
    const text = [...outcome, prompt !== spoken.prompt && prompt].filter(Boolean).join(' ').replaceAll('`', '');
    setSpoken({ turn, copies, prompt: prompt ?? spoken.prompt, text });
  });
  useEffect(() => {
    if (!notice && (turn === 0 || isWaiting)) return;
    const timer = setTimeout(() => speak(), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [turn, isWaiting, notice]);
  return (
    <p className="visually-hidden" role="status" aria-live="polite">
      {spoken.turn === turn && spoken.text && <span key={copies + spoken.text}>{spoken.text}</span>}
    </p>
  );
}
