import {
  anchor,
  Arrow,
  inset,
  Job,
  KeyList,
  Label,
  Lane,
  Line,
  Slot,
  type Rect,
  type Tone,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, useState, type ReactNode } from 'react';
import { layOut } from './layout.ts';
import { EXPECTED, fullName, type KeyOrderActions, type KeyOrderState } from './scenario.ts';

/** The keys as sent and as expected. A wire joins each key to its proper position, and pressing two keys swaps them. */
export function KeyWires(props: DrawingProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { frame, act, isNarrow } = props;
  const { given, outcome } = frame.state;
  const [selection, setSelection] = useState<{ readonly given: unknown; readonly index: number }>();
  const selected = selection?.given === given ? selection.index : undefined;
  const { row } = layOut(props);
  const hasRoom = row(0).width > 460;
  const slotWidth = hasRoom ? 160 : 98;
  const sent = (index: number): Rect => ({ ...row(index), width: hasRoom ? 120 : 88 });
  const slot = (index: number): Rect => ({ ...row(index), x: row(index).width - slotWidth, width: slotWidth });
  const current = outcome?.brokeAt ?? outcome?.reading;
  // The client sends one key that the script has no use for, in place of one that it leaves out.
  const spare = EXPECTED.findIndex((name) => !given.some((key) => key === name));

  function choose(index: number): void {
    setSelection(selected === undefined ? { given, index } : undefined);
    if (selected !== undefined && selected !== index) act('swap', selected + 1, index + 1);
  }
  function pressLabel(index: number): string {
    if (selected === undefined) return `Select ${given[index]}, read as ${EXPECTED[index]}`;
    return selected === index ? `Deselect ${given[index]}` : `Swap with ${given[index]}, read as ${EXPECTED[index]}`;
  }
  function toneAt(index: number): 'lost' | 'success' | 'ink' {
    if (outcome?.brokeAt === index + 1) return 'lost';
    return given[index] === EXPECTED[index] ? 'success' : 'ink';
  }

  return (
    <>
      {current !== undefined && <Lane {...inset(row(current - 1), -3)} tone={toneAt(current - 1)} />}
      <Label x={0} y={0} tone="ink" strong>
        {selected === undefined ? 'Client sends' : 'Swap it with…'}
      </Label>
      <Label x={row(0).width} y={0} anchor="end" tone="ink" strong>
        Script expects
      </Label>
      {given.map((name, index) => {
        const target = EXPECTED.indexOf(name);
        const isStraight = target === index;
        return (
          <Line
            key={name}
            from={anchor(sent(index), 'right')}
            to={anchor(slot(target === -1 ? spare : target), 'left')}
            curve="horizontal"
            tone={isStraight ? 'success' : index === selected ? 'ink' : 'muted'}
            weight={isStraight || index === selected ? 2.5 : 1.5}
            dashed={target === -1}
          />
        );
      })}
      {EXPECTED.map((expected, index) => {
        const box = slot(index);
        return (
          <Fragment key={expected}>
            <Slot {...box} tone={toneAt(index) === 'ink' ? undefined : toneAt(index)} />
            <Label x={box.x + 8} y={box.y + box.height / 2 - 9} tone={toneAt(index)}>
              <span data-tone="muted">{hasRoom ? `KEYS[${index + 1}]` : index + 1}</span> <b>{expected}</b>
            </Label>
          </Fragment>
        );
      })}
      {current !== undefined && (
        <Read
          from={sent(current - 1)}
          to={slot(current - 1)}
          tone={toneAt(current - 1)}
          text={outcome?.brokeAt ? 'WRONGTYPE' : isNarrow ? 'used as' : 'is used as'}
        />
      )}
      <KeyList name="KEYS" members={given.map(fullName)}>
        {(_, index) => (
          <Job
            name={given[index] === 'alert' ? 'job hash' : given[index]!}
            {...sent(index)}
            tone={selected === index ? 'ink' : toneAt(index)}
            look={current === index + 1 || selected === index ? 'filled' : undefined}
            press={{ label: pressLabel(index), icon: 'edit', onPress: () => choose(index) }}
          />
        )}
      </KeyList>
    </>
  );
}

interface ReadProps {
  readonly from: Rect;
  readonly to: Rect;
  readonly tone: Tone;
  readonly text: string;
}

/** The script reads straight across, wherever the key's wire leads. */
function Read({ from, to, tone, text }: ReadProps): ReactNode {
  const [start, end] = [anchor(from, 'right'), anchor(to, 'left', 2)];
  return (
    <>
      <Arrow from={start} to={end} tone={tone} weight={3} />
      <Label x={(start.x + end.x) / 2} y={start.y - 9} anchor="middle" tone={tone} backdrop strong>
        {text}
      </Label>
    </>
  );
}
