import { anchor, Arrow, inset, Job, KeyList, Label, Lane, Slot, type Rect, type Tone } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { Fragment, useState, type ReactNode } from 'react';
import './key-wires.css';
import { layOut } from './layout.ts';
import { EXPECTED, fullName, type KeyOrderActions, type KeyOrderState } from './scenario.ts';

/** The keys as sent and as expected. Each wire runs straight across, because only position counts, and pressing two keys swaps them. */
export function KeyWires(props: DrawingProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { frame, act, isNarrow } = props;
  const { given, outcome } = frame.state;
  const [selection, setSelection] = useState<{ readonly given: unknown; readonly index: number }>();
  const selected = selection?.given === given ? selection.index : undefined;
  const { row } = layOut(props);
  const hasRoom = row(0).width > 460;
  const slotWidth = hasRoom ? 160 : 98;
  const sent = (index: number): Rect => ({ ...row(index), width: hasRoom ? 120 : row(0).width >= 330 ? 108 : 88 });
  const slot = (index: number): Rect => ({ ...row(index), x: row(index).width - slotWidth, width: slotWidth });
  const current = outcome?.brokeAt ?? outcome?.reading;

  function choose(index: number): void {
    setSelection(selected === undefined ? { given, index } : undefined);
    if (selected !== undefined && selected !== index) act('swap', selected + 1, index + 1);
  }
  function pressLabel(index: number): string {
    if (selected === undefined) return `Select ${given[index]}, read as ${EXPECTED[index]}`;
    return selected === index ? `Deselect ${given[index]}` : `Swap with ${given[index]}, read as ${EXPECTED[index]}`;
  }
  function toneAt(index: number): Tone {
    if (outcome?.brokeAt === index + 1) return 'lost';
    if (current !== undefined && current !== index + 1) return 'muted';
    return given[index] === EXPECTED[index] ? 'success' : 'ink';
  }

  return (
    <div className="key-wires">
      {current !== undefined && <Lane {...inset(row(current - 1), -3)} tone={toneAt(current - 1)} />}
      <Label x={0} y={0} tone="ink" strong>
        {selected === undefined ? 'Client sends' : 'Swap it with…'}
      </Label>
      <Label x={row(0).width} y={0} anchor="end" tone="ink" strong>
        Script expects
      </Label>
      {given.map((name, index) => {
        if (current === index + 1) return null;
        const isMatch = name === EXPECTED[index];
        return (
          <Wire
            key={EXPECTED[index]}
            from={sent(index)}
            to={slot(index)}
            tone={current !== undefined ? 'muted' : isMatch ? 'success' : 'lost'}
            weight={current === undefined ? 1.5 : 1}
            text={isMatch || current !== undefined ? undefined : 'wrong key'}
          />
        );
      })}
      {EXPECTED.map((expected, index) => {
        const box = slot(index);
        return (
          <Fragment key={expected}>
            <Slot {...box} tone={['ink', 'muted'].includes(toneAt(index)) ? undefined : toneAt(index)} />
            <Label x={box.x + 8} y={box.y + box.height / 2 - 9} tone={toneAt(index)}>
              <span data-tone="muted">{hasRoom ? `KEYS[${index + 1}]` : index + 1}</span> <b>{expected}</b>
            </Label>
          </Fragment>
        );
      })}
      {current !== undefined && (
        <Wire
          weight={3}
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
    </div>
  );
}

interface WireProps {
  readonly from: Rect;
  readonly to: Rect;
  readonly tone: Tone;
  readonly weight: number;
  readonly text: string | undefined;
}

function Wire({ from, to, tone, weight, text }: WireProps): ReactNode {
  const [start, end] = [anchor(from, 'right'), anchor(to, 'left', 2)];
  return (
    <>
      <Arrow from={start} to={end} tone={tone} weight={weight} />
      {text && (
        <Label x={(start.x + end.x) / 2} y={start.y - 9} anchor="middle" tone={tone} backdrop strong={weight > 2}>
          {text}
        </Label>
      )}
    </>
  );
}
