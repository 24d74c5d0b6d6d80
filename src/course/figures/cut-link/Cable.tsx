import { Button } from '#ui/controls/index.ts';
import { Trail } from '#ui/drawing/cast/index.ts';
import { Arrow, centred, Dot, Item, type Point, type Tone } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { BUTTON } from './layout.ts';

/** Outlines on a 16 px grid. */
const SCISSORS = 'M5 5.5 15 13M5 10.5 15 3M5.5 4a2 2 0 1 0-4 0 2 2 0 0 0 4 0M5.5 12a2 2 0 1 0-4 0 2 2 0 0 0 4 0';
const CROSS = 'M3 3l10 10M13 3 3 13';

interface CableProps {
  readonly points: readonly Point[];
  readonly cutAt: Point;
  readonly name: string;
  readonly isCut: boolean;
  /** `muted` is a link to a server that has crashed. */
  readonly tone: Tone;
  /** Missing once the clock has started, because a cut cannot change the past. */
  readonly onPress: (() => void) | undefined;
}

function Glyph({ isCut, tone }: { readonly isCut: boolean; readonly tone?: Tone | undefined }): ReactNode {
  return (
    <svg
      viewBox="0 0 16 16"
      width={isCut ? 14 : 20}
      fill="none"
      stroke="currentColor"
      strokeWidth={isCut ? 2.5 : 1.4}
      data-tone={tone}
      aria-hidden="true"
    >
      <path d={isCut ? CROSS : SCISSORS} />
    </svg>
  );
}

/** A link, with a button halfway along it that cuts it. */
export function Cable({ name, points, cutAt, isCut, tone, onPress }: CableProps): ReactNode {
  const stroke = { tone: isCut ? 'lost' : tone, dashed: isCut || tone === 'muted', weight: 2.6 };
  return (
    <>
      {points.length > 2 ? (
        <Trail points={points} {...stroke} />
      ) : (
        <Arrow from={points[0]!} to={points[1]!} {...stroke} />
      )}
      {onPress && (
        <Item {...centred(cutAt, BUTTON, BUTTON)}>
          <Button
            aria-label={`${isCut ? 'Restore' : 'Cut'} the ${name}’s link`}
            onClick={onPress}
            style={{ display: 'grid', placeContent: 'center', borderRadius: '50%' }}
          >
            <Glyph isCut={isCut} tone={isCut ? 'lost' : undefined} />
          </Button>
        </Item>
      )}
      {isCut && !onPress && (
        <Dot {...cutAt} radius={13} tone="lost">
          <Glyph isCut />
          <span className="visually-hidden">The {name}’s link is cut</span>
        </Dot>
      )}
    </>
  );
}
