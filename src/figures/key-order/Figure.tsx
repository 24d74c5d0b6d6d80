import { MAIL } from '#emq/keys.ts';
import { useId, type CSSProperties, type ReactNode } from 'react';
import { Chip } from '#ui/Chip.tsx';
import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Member, MemberList, Stage, StageLabel } from '#ui/Stage.tsx';
import { useHydrated } from '#ui/use-page.ts';
import './key-order.css';
import {
  EXPECTED,
  fullName,
  jobsIn,
  keyOrder,
  type KeyName,
  type KeyOrderActions,
  type KeyOrderState,
} from './scenario.ts';

type Props = PartProps<KeyOrderState, KeyOrderActions>;

const TOP = 26;
const ROW = 30;
const HEIGHT = TOP + EXPECTED.length * ROW;
/** Where the keys and the jobs in them begin, as fractions of the width; a key's grip is before it. */
const KEY = 0.4;
const JOBS = 0.72;

/** What the script takes the keys for, and the keys that it gets, aligned by their places. */
function Drawing({ frame, act }: Props): ReactNode {
  const { given, outcome } = frame.state;
  const id = useId();
  const gripOf = (name: KeyName): string => `${id}${name}`;
  return (
    <Stage height={HEIGHT}>
      <StageLabel at={{ x: 0, y: 0 }}>promote-9 expects</StageLabel>
      <StageLabel at={{ x: KEY, y: 0 }}>the caller gives</StageLabel>
      <StageLabel at={{ x: JOBS, y: 0 }}>jobs in it</StageLabel>
      {EXPECTED.map((expected, index) => (
        <div
          key={expected}
          className="key-place"
          data-fits={expected === given[index] || undefined}
          data-broke={outcome?.brokeAt === index + 1 || undefined}
          style={{ top: TOP + index * ROW, height: ROW, '--keys-at': `${100 * KEY}%` } as CSSProperties}
          aria-hidden="true"
        >
          <span>{index + 1}</span> {expected}
        </div>
      ))}
      <MemberList dataKey="KEYS" label="KEYS, as the caller gives them">
        {given.map((name, index) => (
          <Member key={name} member={fullName(name)} at={{ x: KEY, y: TOP + index * ROW + 3 }}>
            <Chip>
              <label htmlFor={gripOf(name)}>
                <span className="key-queue">{MAIL['']}</span>
                {name}
              </label>
            </Chip>
            <span className="visually-hidden">, taken for {EXPECTED[index]}</span>
          </Member>
        ))}
      </MemberList>
      {given.map((name, index) => (
        <MemberList key={name} dataKey={fullName(name)} label={`Jobs in ${fullName(name)}`}>
          {jobsIn(frame, name).map((job, rank) => (
            <Member
              key={job.member}
              {...job}
              at={{ x: JOBS, y: TOP + index * ROW + 3 }}
              style={{ left: `calc(${rank} * var(--job-width))` }}
            >
              <Chip>{job.member}</Chip>
            </Member>
          ))}
        </MemberList>
      ))}
      {/* In an order that stays: what is being dragged is not taken out of the page. */}
      {[...given].toSorted().map((name) => (
        <Grip key={name} id={gripOf(name)} place={given.indexOf(name) + 1} onChange={(place) => act(name, place)} />
      ))}
    </Stage>
  );
}

interface GripProps {
  /** The key's label refers to it. */
  readonly id: string;
  /** Counted from 1. */
  readonly place: number;
  readonly onChange: (place: number) => void;
}

/** Moves a key up and down: a native slider that stands upright, of which only the thumb is seen and can be gripped. */
function Grip({ id, place, onChange }: GripProps): ReactNode {
  const usable = useHydrated();
  const places = EXPECTED.length;
  return (
    <input
      id={id}
      type="range"
      className="key-grip"
      aria-valuetext={`place ${place} of ${places}`}
      min={1}
      max={places}
      // An upright slider has its highest value at the top.
      value={places + 1 - place}
      disabled={!usable}
      style={{ left: `${100 * KEY}%`, top: HEIGHT, width: places * ROW }}
      onChange={(event) => onChange(places + 1 - event.currentTarget.valueAsNumber)}
    />
  );
}

function Actions({ frame, act }: Props): ReactNode {
  return (
    <Button main onClick={() => act('run')} disabled={frame.state.outcome !== undefined}>
      Run promote-9
    </Button>
  );
}

export default defineFigure(keyOrder, {
  title: 'Nine keys, by position',
  caption:
    'What promote-9 expects at each place of KEYS, and what it gets. Try this: run the script, then drag the keys to where they belong.',
  height: HEIGHT,
  Drawing,
  Actions,
});
