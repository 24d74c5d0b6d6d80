import { Button } from '#ui/controls/index.ts';
import { drop, Nameplate, Sprite, Trail, useLanded, Worker } from '#ui/drawing/cast/index.ts';
import { anchor, Item, KeyList, Label, Line, useStage } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { holdings } from './holdings.ts';
import type { Layout } from './layout.ts';
import { LOOKS } from './looks.ts';
import { nameOf, type RaceState } from './scenario.ts';

interface RaceWorkerProps {
  readonly state: RaceState;
  readonly index: number;
  readonly layout: Layout;
  readonly canStep: boolean;
  /** Without it, the worker has no Step button. */
  readonly onStep: (() => void) | undefined;
}

/** A worker, with the arrow that its read leaves behind and the reply to its latest ZREM. */
export function RaceWorker({ state, index, layout, canStep, onStep }: RaceWorkerProps): ReactNode {
  const { isNarrow } = useStage();
  const { race } = state;
  const { worker, button, trail, trailLabel, reply } = layout.stations[index]!;
  const name = nameOf(index);
  const held = holdings(state, index);
  const turns = race.turns.filter((turn) => turn.worker === index);
  const claim = turns.findLast(({ command }) => command[0] === 'ZREM');
  const claimed = String(claim?.command[2]);
  const progress = useLanded(claim ? held.get(claimed) : [...held.values()][0]);
  const hasRead = useLanded(turns.length > 0);
  const look = progress && LOOKS[progress];
  const [verb, object] = race.rule === 'script' ? ['takes', race.jobs > 1 ? 'both' : 'the job'] : ['reads', 'a copy'];
  const found = held.size > 0 ? object : 'nothing';
  const [result, tone] = claim?.reply === 1 ? (['won', 'success'] as const) : (['lost', 'lost'] as const);
  const source = anchor(layout.tray, 'bottom');
  return (
    <>
      <Trail points={trail} tone={held.size > 0 ? 'due' : 'muted'} dashed={held.size === 0} />
      <Worker {...worker} mood={look?.mood ?? 'awake'} />
      <div aria-hidden="true">
        {hasRead && turns[0] && trailLabel && (
          <Label {...trailLabel} anchor="middle" tone="due">
            <b>{isNarrow ? verb : turns[0].command[0]}</b>
            <br />
            {!isNarrow && verb} {found}
          </Label>
        )}
        <Nameplate {...worker} name={`Worker ${name}`} tone={look?.tone}>
          {look?.status ?? (hasRead && held.size === 0 ? 'got none' : 'idle')}
        </Nameplate>
      </div>
      <KeyList
        name={`worker ${name}`}
        label={`Jobs at worker ${name}`}
        members={[...held.keys()]}
        marks={(job) => ({ claimed: held.get(job) === 'owned' || held.get(job) === 'ran' })}
        describe={(job) => `worker ${name} ${LOOKS[held.get(job)!].status}`}
      />
      {claim && (
        <Fragment key={claimed}>
          {trailLabel && <Line from={source} to={reply} curve="vertical" tone={tone} dashed />}
          <Sprite {...reply} move={{ from: source, route: drop, ms: 500 }}>
            <span className={trailLabel ? 'race-reply' : 'race-reply is-tight'} data-tone={tone}>
              <b>ZREM → {String(claim.reply)}</b> {race.jobs > 1 ? `for ${claimed}` : `${name} ${result}`}
            </span>
          </Sprite>
        </Fragment>
      )}
      {onStep && (
        <Item {...button} instant>
          <Button aria-label={`Step worker ${name}`} disabled={!canStep} onClick={onStep}>
            Step
          </Button>
        </Item>
      )}
    </>
  );
}
