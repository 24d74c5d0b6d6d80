import type { Replay } from '#engine/replay/index.ts';
import { memo, type ReactNode } from 'react';
import { CopyText } from '../controls/CopyText.tsx';
import { Menu } from '../controls/index.ts';
import { ToPlayground } from '../controls/ToPlayground.tsx';
import { embedCode, type FigureNames } from './embed-code.ts';
import { transcriptText } from './transcript-text.ts';

interface ShareMenuProps extends FigureNames {
  /** The figure's element id. */
  readonly id: string;
  readonly replay: Pick<Replay<unknown, Record<string, never>>, 'link' | 'linkWithOpening' | 'transcript' | 'session'>;
  readonly onCopied: () => void;
}

export const ShareMenu = memo(function ShareMenu({ id, replay, onCopied, ...names }: ShareMenuProps): ReactNode {
  const link = (): string => figureUrl(id, replay.link());
  const embed = (): string => embedCode(names, replay.linkWithOpening(), document.getElementById(id)!.offsetHeight);
  const text = (): string => transcriptText(names.title, link(), replay.transcript());
  return (
    <Menu label="Share">
      <CopyText what="link" text={link} onCopied={onCopied} />
      <CopyText what="embed" text={embed} onCopied={onCopied} />
      <CopyText what="as text" text={text} onCopied={onCopied} />
      <ToPlayground session={replay.session} />
    </Menu>
  );
});

/** The current page with this figure's state and no other's. */
function figureUrl(id: string, state: string): string {
  const url = new URL(window.location.pathname, window.location.origin);
  if (state) url.searchParams.set(id, state);
  url.hash = id;
  return url.href;
}
