import { Actor, anchor, Arrow, Job, KeyList, Label, Result, Slot, Worker, type JobState } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Banknote, BANKNOTE_PITCH } from '../shared/drawings/Banknote.tsx';
import { Cable } from './Cable.tsx';
import { layoutOf, type Layout } from './layout.ts';
import {
  cutLinks,
  hasCrashed,
  instantOf,
  liveServer,
  lostJob,
  repeatedAttempt,
  stateOn,
  writesOn,
  type CutState,
  type Instant,
  type Server,
} from './outcome.ts';
import type { CutActions } from './scenario.ts';
import { CHARGE_DUE, EMAIL_ADDED, JOBS, KEYS, LINKS } from './simulation.ts';
import { BEAT_MS } from './story.ts';

interface PartProps {
  readonly instant: Instant;
  readonly layout: Layout;
}

export function Drawing(props: DrawingProps<CutState, CutActions>): ReactNode {
  const { frame, act } = props;
  const instant = instantOf(frame.state, frame.time);
  const { run, settings, now } = instant;
  const live = liveServer(instant);
  const layout = layoutOf(props, live);
  const cut = cutLinks(instant);
  const isRecent = ({ at }: { readonly at: number }): boolean => now - at <= BEAT_MS;
  const isRunning = run.attempts.some(isRecent);
  const activity = { producer: run.added.some(isRecent), worker: isRunning, replica: run.writes.some(isRecent) };
  const latest = run.attempts.at(-1);
  const outbox = anchor(layout.producer.card(0), 'centre');
  return (
    <>
      <Actor kind="producer" name="Producer" {...layout.producer.rect} />
      {run.added.some(({ id }) => id === 'email') ? (
        <Label x={outbox.x} y={outbox.y - 9} anchor="middle">
          added <code>email</code>
        </Label>
      ) : (
        <Job name="email" state={now < EMAIL_ADDED ? 'absent' : 'waiting'} {...layout.producer.card(0)} />
      )}
      <RedisServer server="primary" {...{ instant, layout }} />
      <RedisServer server="replica" {...{ instant, layout }} />
      <Worker
        {...layout.worker.rect}
        mood={isRunning ? 'busy' : cut.includes('worker') ? 'worried' : 'awake'}
        isColumn
      />
      {latest ? (
        <Job
          key={latest.at}
          {...layout.worker.card(0)}
          name={latest === repeatedAttempt(instant) ? `${latest.id} ×2` : `${isRunning ? '' : '✓ '}${latest.id}`}
          state={isRunning ? 'running' : 'finished'}
          from={layout[live].card(latest.id === 'charge' ? 0 : 1)}
        />
      ) : (
        <Slot {...layout.worker.card(0)} />
      )}
      <Arrow {...layout.routes.customer} tone={isRunning ? 'ink' : 'muted'} weight={isRunning ? 3.5 : 1.5} />
      <Customer {...{ instant, layout }} />
      {LINKS.map((link) => (
        <Cable
          key={link}
          name={link}
          {...layout.routes[link]}
          isCut={cut.includes(link)}
          isActive={activity[link]}
          isDead={hasCrashed(instant) && (link === 'replica' || live === 'primary')}
          onPress={settings.setup ? () => act('cut', link) : undefined}
        />
      ))}
      {Object.values(KEYS).map((key) => (
        <KeyList key={key} name={key} members={frame.keys.sortedSet(key)} />
      ))}
    </>
  );
}

/** The state of a server's copy of a delayed job. */
function copyState(server: Server, instant: Instant, id: string): JobState {
  if (server === 'primary' && hasCrashed(instant)) return stateOn('replica', instant, id) ? 'absent' : 'lost';
  return id === 'charge' && instant.now > CHARGE_DUE ? 'due' : 'waiting';
}

function statusOf(server: Server, instant: Instant): string {
  if (server === 'primary') return hasCrashed(instant) ? 'crashed' : 'in use';
  if (liveServer(instant) === 'replica') return 'now in use';
  return writesOn('replica', instant).length < instant.run.writes.length ? 'out of date' : 'up to date';
}

/** A server shows only the jobs that it still has to run, so a stale replica visibly differs from the primary. */
function RedisServer({ server, instant, layout }: PartProps & { readonly server: Server }): ReactNode {
  const { rect, card } = layout[server];
  const isLive = server === liveServer(instant);
  const tone = server === 'primary' && hasCrashed(instant) ? 'lost' : isLive ? 'ink' : undefined;
  const name = server === 'primary' ? 'Primary' : 'Replica';
  return (
    <>
      <Actor kind="server" name={name} status={statusOf(server, instant)} tone={tone} {...rect} />
      {JOBS.map((id, index) => {
        if (stateOn(server, instant, id) !== 'delayed') return <Slot key={id} {...card(index)} />;
        const from = isLive ? layout.producer.card(0) : layout.primary.card(index);
        return <Job key={id} {...card(index)} name={id} state={copyState(server, instant, id)} from={from} />;
      })}
    </>
  );
}

function describePayments(payments: number, secondsLate: number): string {
  if (payments === 0) return 'Not paid';
  if (payments > 1) return 'Paid twice';
  return secondsLate > 0 ? `Paid ${secondsLate} s late` : 'Paid once';
}

/** What the jobs did: a payment for each run of `charge`, and the email. */
function Customer({ instant, layout: { customer, worker } }: PartProps): ReactNode {
  const payments = instant.run.attempts.filter(({ id }) => id === 'charge');
  const secondsLate = payments[0]?.secondsLate ?? 0;
  const hasEmail = instant.run.attempts.some(({ id }) => id === 'email');
  const isLost = lostJob(instant) !== undefined;
  const isRepeated = payments.length > 1;
  const [x, y] = [customer.x + 10, customer.y + 30];
  return (
    <>
      <Actor kind="user" name="Customer" {...customer} tone={isRepeated ? 'lost' : undefined} />
      {payments.map(({ at }, index) => (
        <Banknote
          key={at}
          x={x + index * BANKNOTE_PITCH}
          y={y}
          tone={index > 0 ? 'lost' : 'success'}
          from={worker.card(0)}
        />
      ))}
      <Result x={x} y={y + 36} tone={isRepeated || secondsLate > 0 ? 'lost' : 'ink'}>
        {describePayments(payments.length, secondsLate)}
      </Result>
      <Label x={x} y={y + 65} tone={hasEmail ? 'success' : isLost ? 'lost' : 'muted'} strong={isLost}>
        {hasEmail ? '✓ got the email' : isLost ? 'never gets the email' : 'no email yet'}
      </Label>
    </>
  );
}
