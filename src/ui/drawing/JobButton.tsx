import type { ReactNode } from 'react';
import { useEarlyPress } from '../controls/early-press.ts';
import { Icon } from '../controls/Icon.tsx';
import { useEnabled } from '../controls/lock.ts';

export interface JobPress {
  readonly label: string;
  /** What a tap does. The icon sits on a corner and needs 8 px around it. Defaults to `play`. */
  readonly icon?: 'play' | 'close' | 'add' | 'edit' | 'look';
  readonly onPress: () => void;
}

/** Makes the job that contains it a button. */
export function JobButton({ label, icon = 'play', onPress }: JobPress): ReactNode {
  return (
    <button
      type="button"
      className="job-press"
      aria-label={label}
      data-early-press={useEarlyPress()}
      disabled={!useEnabled()}
      onClick={onPress}
    >
      <Icon name={icon} />
    </button>
  );
}
