import { formatTime } from '#lib/time.ts';
import { Ghost, JOB_SIZE, Machine, WORKER_SIZE } from '#ui/drawing/cast/index.ts';
import { Arrow, Item, Label, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import type { Layout } from './layout.ts';
import type { Row } from './rows.ts';
import { hasLostRun } from '../../scenarios/declare-digest.ts';

interface BootRowProps extends Layout {
  readonly rows: readonly Row[];
  readonly row: number;
  readonly hasPlainAdd: boolean;
}

/** A job's server, and the job's outline once it is gone. It is drawn as the first row, and slides as a whole. */
export function BootRow({ rows, row, hasPlainAdd, ...layout }: BootRowProps): ReactNode {
  const { width, height, isNarrow } = useStage();
  const entry = rows[row]!;
  const { fate } = entry;
  const { upserts, pitch } = layout;
  const server = { ...layout.serverAt(0), scale: layout.server };
  const job = layout.jobAt(upserts, 0);
  const y = job.y - JOB_SIZE.height * layout.job * 0.55;
  const reach = (WORKER_SIZE.width * layout.server) / 2;
  const from = { x: server.x + reach, y };
  const to = { x: job.x - JOB_SIZE.width * layout.job * 0.6, y };
  const isCulprit = hasLostRun(entry);
  return (
    <Item x={0} y={row * pitch} width={width} height={height} instant={entry.index === row}>
      {entry.server ? (
        <>
          <Machine kind="producer" mood={isCulprit ? 'worried' : 'awake'} {...server} />
          <Label x={server.x} y={server.y} anchor="middle" tone={isCulprit ? 'lost' : 'ink'}>
            <b className={isNarrow ? 'visually-hidden' : undefined}>Server {entry.server},</b>{' '}
            {formatTime(entry.time, 'minute')}
          </Label>
          <Arrow from={from} to={to} {...(fate === 'pending' && { tone: 'due', weight: 2.5 })} />
        </>
      ) : (
        <>
          <Machine kind="producer" mood="asleep" {...server} />
          <p className="visually-hidden">Worker, {formatTime(entry.time, 'minute')}</p>
        </>
      )}
      {hasPlainAdd && <Arrow from={{ x: server.x - reach, y }} to={{ x: width - to.x, y }} />}
      {isCulprit && rows[row - 1]?.fate === 'lost' && (
        <Arrow from={from} to={{ x: to.x, y: y - pitch * 0.75 }} tone="lost" weight={2.5} />
      )}
      {fate === 'replaced' || fate === 'taken' ? (
        <>
          <Ghost {...job} scale={layout.job} />
          <Label x={job.x + JOB_SIZE.width * layout.job * 0.7} y={y - 9}>
            {fate}
          </Label>
        </>
      ) : (
        <p className="visually-hidden">
          The job for {formatTime(entry.slot, 'minute')} is {fate}.
        </p>
      )}
    </Item>
  );
}
