import { Fragment, useState, type ReactNode } from 'react';
import { Job, KeyList, Label, Lane, type Point } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { EXPECTED, fullName, type KeyOrderActions, type KeyOrderState } from './scenario.ts';

const GAP = 4;

/** The KEYS array. Pressing one key and then another swaps them. */
export function KeySlots({ frame, act, width, isNarrow }: DrawingProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { given, outcome } = frame.state;
  const [selection, setSelection] = useState<{ readonly frame: unknown; readonly index: number }>();
  const selected = selection?.frame === frame ? selection.index : undefined;
  const columns = isNarrow ? 3 : 5;
  const slot = { width: (width + GAP) / columns - GAP, height: 78 };
  const inset = Math.max((slot.width - 104) / 2, 3);
  const corner = (index: number): Point => ({
    x: (index % columns) * (slot.width + GAP),
    y: 24 + Math.floor(index / columns) * (slot.height + GAP),
  });

  function choose(index: number): void {
    setSelection(selected === undefined ? { frame, index } : undefined);
    if (selected !== undefined && selected !== index) act('swap', selected + 1, index + 1);
  }
  function pressLabel(index: number): string {
    if (selected === undefined) return `Select ${given[index]}, read as ${EXPECTED[index]}`;
    return selected === index ? `Deselect ${given[index]}` : `Swap with ${given[index]}, read as ${EXPECTED[index]}`;
  }

  return (
    <>
      <Label x={0} y={0}>
        {selected === undefined ? 'The client’s keys. Tap two to swap them.' : 'Now tap the key to swap it with.'}
      </Label>
      {EXPECTED.map((expected, index) => {
        const { x, y } = corner(index);
        const isRight = expected === given[index];
        // The script never reads `paused`, and reads `active` only under a concurrency limit.
        const isUnused = expected === 'active' || expected === 'paused';
        const isSkipped = outcome !== undefined && !outcome.touched.includes(fullName(given[index]!));
        const misread = isSkipped ? 'not reached' : `${slot.width > 116 ? 'read as' : 'as'} ${expected}`;
        return (
          <Fragment key={expected}>
            <Lane x={x} y={y} {...slot} tone={outcome?.brokeAt === index + 1 ? 'lost' : 'muted'} />
            <Label x={x + slot.width / 2} y={y + 4} anchor="middle">
              <code>KEYS[{index + 1}]</code>
            </Label>
            <Label
              x={x + slot.width / 2}
              y={y + 56}
              anchor="middle"
              tone={isRight ? 'success' : isUnused || isSkipped ? 'muted' : 'lost'}
            >
              {isRight ? '✓ correct' : isUnused ? 'unused here' : misread}
            </Label>
          </Fragment>
        );
      })}
      <KeyList name="KEYS" members={given.map(fullName)}>
        {(_, index) => {
          const hasFailed = outcome?.brokeAt === index + 1;
          return (
            <Job
              name={given[index] === 'alert' ? 'alert hash' : given[index]!}
              x={corner(index).x + inset}
              y={corner(index).y + 24}
              width={slot.width - 2 * inset}
              height={28}
              tone={hasFailed && selected !== index ? 'lost' : 'ink'}
              look={hasFailed || selected === index ? 'filled' : undefined}
              press={{ label: pressLabel(index), onPress: () => choose(index) }}
            />
          );
        }}
      </KeyList>
    </>
  );
}
