import type { KeyView } from '#engine/replay/index.ts';
import { labelSize, Player, shorten, Tray, type PlayerMood } from '#ui/drawing/cast/index.ts';
import { JobButton, Label, useStage, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { BOARD, displayName, isAdded, jobsOf, READERS } from './queue.ts';

interface ReadersProps extends Rect {
  readonly keys: KeyView;
  readonly onOpen: (reader: (typeof READERS)[number]) => void;
}

/** The leaderboard's top three. A reader is unhappy while waiting for a password reset, and happy to get any email. */
export function Readers({ keys, onOpen, ...box }: ReadersProps): ReactNode {
  const { isNarrow } = useStage();
  const sent = jobsOf(keys, 'completed');
  const slot = box.width / READERS.length;
  function moodOf(name: string): PlayerMood {
    if (isAdded(keys, `reset-${name}`) && !sent.includes(`reset-${name}`)) return 'unhappy';
    return sent.some((id) => id.endsWith(`-${name}`)) ? 'happy' : 'calm';
  }
  return (
    <>
      <Tray {...box} />
      <Label x={box.x + box.width / 2} y={box.y + (isNarrow ? 0 : 3)} anchor="middle">
        Emails opened
      </Label>
      {keys
        .sortedSet(BOARD)
        .slice(-READERS.length)
        .toReversed()
        .map(({ member, score }, rank) => {
          const reader = READERS.find((name) => name === member);
          return (
            <Player
              key={member}
              name={member}
              label={shorten(`${displayName(member)} ${score}`, slot, labelSize(isNarrow))}
              mood={moodOf(member)}
              x={box.x + (rank + 0.5) * slot}
              y={box.y + box.height}
              scale={isNarrow ? 0.58 : 0.76}
            >
              {reader && <JobButton label={`Record an open for ${reader}`} icon="add" onPress={() => onOpen(reader)} />}
            </Player>
          );
        })}
    </>
  );
}
