import { MAIL } from '#emq/keys.ts';
import { fireTime, unpackPrioritized } from '#emq/scores.ts';
import type { ScoredMember } from '#redis/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Chip } from '#ui/Chip.tsx';
import { Member, MemberList, Stage, StageLabel, Unseen, type MemberProps } from '#ui/Stage.tsx';
import type { ReactNode } from 'react';
import { Desk } from './Desk.tsx';
import { BOARD, weekTime, type WorkshopState } from './queue.ts';
import { DRAWN, nameOf, workshop, type WorkshopActions } from './scenario.ts';
import './workshop.css';

type Props = PartProps<WorkshopState, WorkshopActions>;

/** The height of a key with its name, in px. */
const ROW = 54;

interface KeyRowProps {
  readonly dataKey: string;
  readonly row: number;
  /** Of the three places of a row, the first that the key has, and how many. */
  readonly from?: number;
  readonly places?: number;
  /** In the key's own order. */
  readonly members: readonly (Partial<ScoredMember> & Pick<ScoredMember, 'member'>)[];
  /** A list that is served from its right end is drawn from there. */
  readonly isServedFromEnd?: boolean;
  readonly noteOf: (member: Partial<ScoredMember>) => string;
  readonly marksOf?: (place: number) => Partial<Pick<MemberProps, 'head' | 'claimed' | 'onTap' | 'tapLabel'>>;
}

/** A key: its name, and the first of its members beside one another. */
function KeyRow({
  dataKey,
  row,
  from = 0,
  places = DRAWN,
  members,
  isServedFromEnd = false,
  noteOf,
  marksOf,
}: KeyRowProps): ReactNode {
  const rest = members.length - places;
  const shown = isServedFromEnd ? members.slice(-places) : members.slice(0, places);
  const unseen = <Unseen members={isServedFromEnd ? members.slice(0, -places) : members.slice(places)} />;
  return (
    <>
      <StageLabel at={{ x: from / DRAWN, y: row * ROW }}>
        {dataKey}
        {rest > 0 && ` · ${rest} more`}
      </StageLabel>
      <MemberList dataKey={dataKey}>
        {isServedFromEnd && unseen}
        {shown.map((scored, index) => {
          const place = isServedFromEnd ? shown.length - 1 - index : index;
          return (
            <Member
              key={scored.member}
              {...scored}
              at={{ x: (from + place) / DRAWN, y: row * ROW + 17 }}
              {...marksOf?.(place)}
            >
              <span className="workshop-job">
                <Chip>{nameOf(scored.member)}</Chip>
                <small>{noteOf(scored)}</small>
              </span>
            </Member>
          );
        })}
        {!isServedFromEnd && unseen}
      </MemberList>
    </>
  );
}

const listed = (members: readonly string[]): { readonly member: string }[] => members.map((member) => ({ member }));
const timeOf = ({ score = 0 }: Partial<ScoredMember>): string => weekTime(score);

function Drawing({ frame: { keys, state }, act }: Props): ReactNode {
  const wait = keys.list(MAIL.wait);
  return (
    <Stage height={HEIGHT}>
      <div className="workshop-rows" style={{ backgroundSize: `100% ${ROW}px` }} aria-hidden="true" />
      <div className="workshop-now">{weekTime(state.now)}</div>
      <KeyRow dataKey={MAIL.repeat} row={0} places={1} members={keys.sortedSet(MAIL.repeat)} noteOf={timeOf} />
      <KeyRow
        dataKey={MAIL.delayed}
        row={1}
        members={keys.sortedSet(MAIL.delayed)}
        noteOf={({ score = 0 }) => weekTime(fireTime(score))}
        marksOf={(rank) => ({ onTap: () => act('promote', rank), tapLabel: 'promote it' })}
      />
      <KeyRow
        dataKey={MAIL.wait}
        row={2}
        members={listed(wait)}
        isServedFromEnd
        noteOf={() => 'no priority'}
        marksOf={(place) => ({ head: place === 0 })}
      />
      <KeyRow
        dataKey={MAIL.prioritized}
        row={3}
        members={keys.sortedSet(MAIL.prioritized)}
        noteOf={({ score = 0 }) => `tier ${unpackPrioritized(score).tier}`}
        marksOf={(rank) => ({ head: rank === 0 && wait.length === 0 })}
      />
      <KeyRow
        dataKey={MAIL.active}
        row={4}
        places={2}
        members={listed(keys.list(MAIL.active))}
        noteOf={() => 'a worker has it'}
        marksOf={() => ({ claimed: true })}
      />
      <KeyRow dataKey={MAIL.failed} row={4} from={2} places={1} members={keys.sortedSet(MAIL.failed)} noteOf={timeOf} />
      <KeyRow dataKey={MAIL.completed} row={5} members={keys.sortedSet(MAIL.completed)} noteOf={timeOf} />
      <KeyRow
        dataKey={BOARD}
        row={6}
        members={keys.sortedSet(BOARD)}
        isServedFromEnd
        noteOf={({ score }) => `${score} opened`}
      />
    </Stage>
  );
}

const HEIGHT = 7 * ROW;

function Actions({ frame: { keys }, act }: Props): ReactNode {
  const isIdle = keys.list(MAIL.active).length === 0;
  return (
    <>
      <Button main onClick={() => act('take')}>
        Take the next job
      </Button>
      <Button disabled={isIdle} onClick={() => act('finish')}>
        It is sent
      </Button>
      <Button disabled={isIdle} onClick={() => act('fail')}>
        It fails
      </Button>
      <Desk act={act} isPaused={keys.hash(MAIL.meta).some(([field]) => field === 'paused')} />
    </>
  );
}

export default defineFigure(workshop, {
  title: 'A mail queue, and all its keys',
  caption: 'You are its servers, its workers and its clock. Try this: reach the goal above the drawing.',
  height: HEIGHT,
  Drawing,
  Actions,
});
