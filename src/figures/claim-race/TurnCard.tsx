import { Job, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import type { Turn } from './race.ts';

export function commandName({ command: [name, , job] }: Turn): string {
  if (name === 'ZREM') return `ZREM ${job}`;
  return name === 'EVAL' ? 'EVAL script' : 'ZRANGEBYSCORE';
}

/** A command and its reply, in as much detail as fits. */
export function TurnCard({ turn, ...box }: Rect & { readonly turn: Turn; readonly order: number }): ReactNode {
  const { command, reply, runs } = turn;
  const hasDetail = box.height >= 40;
  if (command[0] === 'ZREM') {
    const loser =
      runs.length > 0
        ? ({ detail: 'ignores the 0', tone: 'lost' } as const)
        : ({ detail: 'skips the job', tone: 'muted' } as const);
    const { detail, tone } = reply === 1 ? ({ detail: 'owns the job', tone: 'success' } as const) : loser;
    return (
      <Job
        {...box}
        name={`${box.width < 115 ? 'ZREM' : commandName(turn)} → ${String(reply)}`}
        detail={hasDetail && detail}
        tone={tone}
      />
    );
  }
  const jobs = reply as string[];
  const isScript = command[0] === 'EVAL';
  const result = `${isScript ? 'takes' : 'sees'} ${box.width < 115 ? jobs.length : jobs.join(', ') || 'nothing'}`;
  const shortName = isScript ? 'script' : 'read';
  const name = box.width < 135 ? shortName : commandName(turn);
  return (
    <Job
      {...box}
      name={hasDetail ? name : result}
      detail={hasDetail && result}
      tone={jobs.length > 0 ? 'due' : 'muted'}
    />
  );
}
