import { useState } from 'react';
import { withBase } from '#base-path.ts';
import { read, write } from '#reader/storage.ts';

interface Draft {
  readonly source: string;
  /** False if storage is full or blocked. */
  readonly isSaved: boolean;
  readonly setSource: (source: string) => void;
}

/** The reader's code for an exercise, saved on every edit. */
export function useDraft(name: string, starter: string): Draft {
  const key = withBase(`/exercise-${name}`).slice(1);
  const [draft, setDraft] = useState(() => ({ source: read(key) ?? starter, isSaved: true }));
  return {
    ...draft,
    setSource: (source) => setDraft({ source, isSaved: write(key, source === starter ? null : source) }),
  };
}
