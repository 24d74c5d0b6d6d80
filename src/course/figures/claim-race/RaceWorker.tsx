import { Button } from '#ui/controls/index.ts';
import { anchor, Arrow, Item, Job, KeyList, Label, Line, Path, Slot, Worker } from '#ui/drawing/index.ts';
import type { JobState, Mood, Point, Tone } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { holdings, type Progress } from './holdings.ts';
import { cardOn, type WorkerStation } from './layout.ts';
import { PAYMENT, type Turn } from './race.ts';
import { nameOf, type RaceState } from './scenario.ts';

const LOOKS: Readonly<Record<Progress, { text: string; tone: Tone; card: JobState; mood: Mood }>> = {
  seen: { text: 'has a copy', tone: 'due', card: 'absent', mood: 'reading' },
  owned: { text: 'owns it', tone: 'due', card: 'due', mood: 'awake' },
  ran: { text: 'runs it', tone: 'success', card: 'running', mood: 'awake' },
  refused: { text: 'too late', tone: 'muted', card: 'absent', mood: 'worried' },
  skipped: { text: 'skipped it', tone: 'muted', card: 'absent', mood: 'awake' },
  repeated: { text: 'runs it too', tone: 'lost', card: 'running', mood: 'worried' },
};

function describeReply({ command: [name], reply }: Turn): string {
  if (name === 'ZREM') return `ZREM → ${String(reply)}`;
  return name === 'EVAL' ? 'script' : 'read';
}

interface RaceWorkerProps extends WorkerStation {
  readonly state: RaceState;
  readonly index: number;
  /** Where a copy of a job leaves Redis. */
  readonly source: Point;
  readonly canStep: boolean;
  readonly onStep: () => void;
}

/** A worker, its latest reply from Redis, and its connection to the customer's card. */
export function RaceWorker({ state, index, source, canStep, onStep, ...station }: RaceWorkerProps): ReactNode {
  const { box, shelf, button, link, wire, isCompact } = station;
  const name = nameOf(index);
  const held = holdings(state.race, index, state.isReplyPending);
  const turn = state.race.turns.findLast(({ worker }) => worker === index);
  const progress = [...held.values()];
  const latest = progress.includes('repeated') ? 'repeated' : progress.findLast((each) => each !== 'seen');
  const shown = latest ?? progress[0];
  const { text, tone } = shown ? LOOKS[shown] : { text: turn ? 'found none' : 'idle', tone: 'muted' as const };
  const payment = held.get(PAYMENT);
  const charge = payment === 'ran' || payment === 'repeated' ? LOOKS[payment].tone : undefined;
  const isOwner = (job: string): boolean => held.get(job) === 'owned' || held.get(job) === 'ran';
  return (
    <>
      <Path d={wire} tone={charge} weight={charge ? 3 : 1.5} dashed={!charge} />
      <Worker
        name={box.width < 116 ? name : `Worker ${name}`}
        mood={shown && LOOKS[shown].mood}
        inline={isCompact}
        {...box}
      />
      {turn ? (
        <>
          <Arrow from={link.from} to={link.to} tone={tone} weight={2} dashed={turn.command[0] === 'ZRANGEBYSCORE'} />
          <Label {...link.label} anchor="middle" tone={tone} strong backdrop>
            {describeReply(turn)}
          </Label>
        </>
      ) : (
        <Line from={link.from} to={link.to} dashed />
      )}
      {held.size === 0 && <Slot {...cardOn(shelf, 0, 1)} />}
      <KeyList
        name={`worker ${name}`}
        label={`Jobs at worker ${name}`}
        members={[...held.keys()]}
        marks={(job) => ({ claimed: isOwner(job) })}
      >
        {(job, nth) => {
          // The job itself leaves Redis only for its owner. Every other worker has a copy.
          const id = isOwner(job) ? job : `${job} ${name}`;
          const { card } = LOOKS[held.get(job)!];
          const isFinished = card === 'running' && !turn?.runs.includes(job);
          return (
            <Job
              key={id}
              id={id}
              name={job}
              from={source}
              state={isFinished ? 'finished' : card}
              {...cardOn(shelf, nth, held.size)}
            />
          );
        }}
      </KeyList>
      <Label {...anchor(shelf, 'bottom', 5)} anchor="middle" tone={tone} strong={shown !== undefined}>
        {text}
      </Label>
      <Item {...button}>
        <Button aria-label={`Step worker ${name}`} disabled={!canStep} onClick={onStep}>
          Step
        </Button>
      </Item>
    </>
  );
}
