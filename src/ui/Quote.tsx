import type { Replay } from '#replay/index.ts';
import { useRef, type ReactNode } from 'react';
import { CopyText } from './controls/CopyText.tsx';
import { fetchCode } from './fetch-code.ts';

/** What a figure is called elsewhere than on its page. */
export interface FigureNames {
  readonly title: string;
  /** Its address below `/embed/`. */
  readonly embed: string;
  /** Its name in links to it there. */
  readonly parameter: string;
}

interface QuoteProps {
  /** The figure's own id on its page. */
  readonly id: string;
  readonly names: FigureNames;
  readonly replay: Pick<Replay<unknown, Record<string, never>>, 'link' | 'linkWithOpening' | 'transcript'>;
  readonly onCopied: () => void;
}

/** What a reader may take from a figure to show it to others, at the step on show. */
export function Quote({ id, names, replay, onCopied }: QuoteProps): ReactNode {
  const place = useRef<HTMLSpanElement>(null);
  const link = (): string => linkTo(window.location.pathname, id, replay.link());

  // Few readers want these: what makes them is fetched for those who do.
  const embed = async (): Promise<string> =>
    fetched(
      () => import('./figure/embed-code.ts'),
      ({ embedCode }) => embedCode(names, replay.linkWithOpening(), place.current!.closest('figure')!.offsetHeight),
    );
  const text = async (): Promise<string> =>
    fetched(
      () => import('./figure/transcript-text.ts'),
      ({ transcriptText }) => transcriptText(names.title, link(), replay.transcript()),
    );
  const fetched = async <Code,>(load: () => Promise<Code>, use: (code: Code) => string): Promise<string> =>
    new Promise((resolve) => void fetchCode(place.current, load, (code) => resolve(use(code))));

  return (
    <span ref={place} className="figure-quote">
      <CopyText what="link" text={link} onCopied={onCopied} />
      <CopyText what="embed" text={embed} onCopied={onCopied} />
      <CopyText what="as text" text={text} onCopied={onCopied} />
    </span>
  );
}

/** The page's address with this figure's state in it, and nothing of the others. */
function linkTo(path: string, id: string, state: string): string {
  const url = new URL(path, window.location.origin);
  if (state) url.searchParams.set(id, state);
  url.hash = id;
  return url.href;
}
