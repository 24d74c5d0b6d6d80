import { hop, Machine, Nameplate, Tray, type Move } from '#ui/drawing/cast/index.ts';
import { anchor } from '#ui/drawing/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { BootRow } from './BootRow.tsx';
import { ROWS, type Layout } from './layout.ts';
import type { Row } from './rows.ts';

export const TOSS: Move = { route: hop(6), ms: 500 };

/** The move of a new job from the server in a row. */
export const tossFrom = (row: number, { serverAt, job }: Layout): Move => ({
  ...TOSS,
  from: { ...serverAt(row), scale: job / 2, opacity: 0 },
});

interface BootsProps {
  readonly layout: Layout;
  readonly rows: readonly Row[];
  /** The name of the column of jobs. */
  readonly heading: string;
  /** Gives each server a second arrow, to the other side. */
  readonly hasPlainAdd?: boolean;
}

/** A column of servers, which are asleep until they boot, beside the column for the jobs that they upsert. */
export function Boots({ layout, rows, heading, hasPlainAdd = false }: BootsProps): ReactNode {
  const { servers, upserts, serverAt } = layout;
  const hidden = rows.at(-1)!.index + 1 - rows.length;
  return (
    <>
      <Tray {...upserts} />
      <Nameplate {...anchor(upserts, 'top', -4)} name={heading}>
        replaces a job
      </Nameplate>
      <Nameplate {...anchor(servers, 'top', -4)} name="Servers">
        {hidden > 0 ? `+${hidden} earlier` : 'boot in turn'}
      </Nameplate>
      {range(rows.length, ROWS).map((row) => (
        <Machine key={row} kind="producer" mood="asleep" {...serverAt(row)} scale={layout.server} />
      ))}
      {rows.map((entry, row) => (
        <BootRow key={entry.index} {...layout} rows={rows} row={row} hasPlainAdd={hasPlainAdd} />
      ))}
    </>
  );
}
