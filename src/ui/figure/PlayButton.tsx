import type { ReactNode } from 'react';
import { Icon } from '../controls/Icon.tsx';
import { Button } from '../controls/index.ts';
import type { PlayToggle } from './Player.tsx';

interface PlayButtonProps {
  readonly onPlay: () => void;
  /** Set while the process that this button started is playing or paused. */
  readonly toggle: PlayToggle | undefined;
}

/** The only primary action that changes its label: Play turns into Pause, and then into Resume. */
export function PlayButton({ onPlay, toggle }: PlayButtonProps): ReactNode {
  const { icon, label, onClick } = toggle ?? { icon: 'play', label: 'Play', onClick: onPlay };
  return (
    <Button main data-play onClick={onClick}>
      <Icon name={icon} />
      {label}
    </Button>
  );
}
