import { anchor, Arrow, Job, Label, Lane, Path, Result, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { FIRST, hourAndMinute } from '../shared/data/hours.ts';
import { column, FOOT, HEIGHT } from './layout.ts';
import { FLEET, type UpsertActions, type UpsertState } from './scenario.ts';

type Props = DrawingProps<UpsertState, UpsertActions> & { readonly pending: number };

/** What the same boots would leave if each added a plain job, and the emails that either approach would send. */
export function Comparison({ pending, ...props }: Props): ReactNode {
  const { added: dueTimes } = props.frame.state;
  const added = column(props, 0);
  const servers = column(props, 1);
  return (
    <>
      <Lane {...added.box} />
      <Label {...anchor(added.box, 'top', -6)} anchor="middle" tone="ink">
        <b>With add</b>
        <br />
        adds a job
      </Label>
      {range(dueTimes.length).map((row) => (
        <Fragment key={row}>
          <Arrow from={anchor(servers.card(row), 'left', 2)} to={anchor(added.card(row), 'right', 3)} />
          <Job
            name="digest"
            detail={row === 0 ? `for ${hourAndMinute(dueTimes[row]!)}` : <b data-tone="lost">duplicate</b>}
            {...added.card(row)}
          />
        </Fragment>
      ))}
      <Inbox under={added.box} emails={dueTimes.length} />
      <Label {...anchor(servers.box, 'bottom', 24)} anchor="middle" tone="ink">
        At {hourAndMinute(FIRST)},
        <br />
        users will get
      </Label>
      <Inbox under={column(props, 2).box} emails={pending} />
    </>
  );
}

function Inbox({ under, emails }: { readonly under: Rect; readonly emails: number }): ReactNode {
  const box = { ...under, y: FOOT + 8, height: HEIGHT - FOOT - 8 };
  const tone = emails === 1 ? 'success' : 'lost';
  const pitch = Math.min((box.width - 10) / Math.min(Math.max(emails, 4), FLEET), 34);
  const [width, height] = [pitch - 4, (pitch - 4) * 0.7];
  const left = box.x + (box.width - emails * pitch + 4) / 2;
  const top = box.y + 22 - height / 2;
  const envelope = (index: number): string =>
    `M${left + index * pitch},${top}h${width}v${height}h${-width}zl${width / 2},${height * 0.6}l${width / 2},${-height * 0.6}`;
  return (
    <>
      <Lane {...box} tone={tone} />
      <Path d={range(emails).map(envelope).join('')} tone={tone} instant />
      <Result {...anchor(box, 'bottom', -33)} anchor="middle" tone={tone}>
        {count(emails, 'email')}
      </Result>
    </>
  );
}
