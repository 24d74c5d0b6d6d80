import {
  Actor,
  anchor,
  Arrow,
  Item,
  Job,
  KeyList,
  Label,
  Result,
  Slot,
  Worker,
  type JobState,
  type Tone,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Banknote, BANKNOTE_PITCH } from '../shared/drawings/Banknote.tsx';
import { Cable } from './Cable.tsx';
import { JobIcon } from './JobIcon.tsx';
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
import { EMAIL_ADDED, JOBS, KEYS, LINKS } from './simulation.ts';
import { BEAT_MS } from './story.ts';

const CARD_ICON = { position: 'absolute', left: '3%', top: '50%', width: '19%', translate: '0 -50%' } as const;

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
  const repeated = repeatedAttempt(instant);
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
          name={latest === repeated ? `${latest.id} ×2` : `${isRunning ? '' : '✓ '}${latest.id}`}
          state={isRunning ? 'running' : 'finished'}
          from={layout[live].card(latest.id === 'charge' ? 0 : 1)}
        />
      ) : (
        <Slot {...layout.worker.card(0)} />
      )}
      <Customer {...{ instant, layout }} />
      {repeated ? (
        layout.trail.map((route) => <Arrow key={route.to.y} {...route} tone="lost" weight={3.5} />)
      ) : (
        <Arrow {...layout.routes.customer} tone={isRunning ? 'ink' : 'muted'} weight={isRunning ? 3.5 : 1.5} />
      )}
      {LINKS.filter((link) => !repeated || link !== 'worker').map((link) => (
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

/** What a server believes about a job, or undefined if the job has not been added yet. */
function copyOn(server: Server, instant: Instant, id: string): [JobState, string, Tone?] | undefined {
  const [own, original] = [stateOn(server, instant, id), stateOn('primary', instant, id)];
  if (!own) return server === 'replica' && original ? ['lost', 'missing'] : undefined;
  if (own === 'completed') {
    const isRepeat = server === 'replica' && repeatedAttempt(instant)?.id === id;
    return isRepeat ? ['finished', 'ran again', 'lost'] : ['finished', '✓ done', 'success'];
  }
  if (server === 'primary' && hasCrashed(instant))
    return lostJob(instant) === id ? ['lost', 'lost'] : ['absent', 'to run'];
  return original === 'completed' ? ['waiting', 'not done', 'lost'] : ['waiting', 'to run'];
}

function statusOf(server: Server, instant: Instant): string {
  if (server === 'primary') return hasCrashed(instant) ? 'crashed' : 'in use';
  if (liveServer(instant) === 'replica') return 'now in use';
  return writesOn('replica', instant).length < instant.run.writes.length ? 'out of date' : 'up to date';
}

/** Each job has the same slot on both servers, so a stale replica visibly differs from the primary. */
function RedisServer({ server, instant, layout }: PartProps & { readonly server: Server }): ReactNode {
  const { rect, card } = layout[server];
  const isLive = server === liveServer(instant);
  const tone = server === 'primary' && hasCrashed(instant) ? 'lost' : isLive ? 'ink' : undefined;
  const name = server === 'primary' ? 'Primary' : 'Replica';
  return (
    <>
      <Actor kind="server" name={name} status={statusOf(server, instant)} tone={tone} {...rect} />
      {JOBS.map((id, index) => {
        const copy = copyOn(server, instant, id);
        if (!copy) return <Slot key={id} {...card(index)} />;
        const [state, text, textTone] = copy;
        const from = isLive ? layout.producer.card(0) : layout.primary.card(index);
        const detail = (
          <span data-tone={textTone}>
            <JobIcon id={id} isLost={state === 'lost'} style={CARD_ICON} />
            {textTone ? <b>{text}</b> : text}
          </span>
        );
        // A missing copy never crossed the link, so it must not travel along it.
        return (
          <Job key={id} {...card(index)} name={id} {...{ state, detail }} from={state === 'lost' ? undefined : from} />
        );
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
  const [x, y] = [customer.x + 10, customer.y + 28];
  return (
    <>
      <Actor kind="user" name="Customer" {...customer} tone={isRepeated ? 'lost' : undefined} />
      {(hasEmail || isLost) && (
        <Item x={x + 2 * BANKNOTE_PITCH + 4} y={y} tone={isLost ? 'lost' : 'success'}>
          <JobIcon id="email" isLost={isLost} style={{ width: 42, color: 'var(--tone)' }} />
        </Item>
      )}
      {payments.map(({ at }, index) => (
        <Banknote
          key={at}
          x={x + index * BANKNOTE_PITCH}
          y={y}
          tone={index > 0 ? 'lost' : 'success'}
          from={worker.card(0)}
        />
      ))}
      <Result x={x} y={y + 35} tone={isRepeated || secondsLate > 0 ? 'lost' : 'ink'}>
        {describePayments(payments.length, secondsLate)}
      </Result>
      <Label x={x} y={y + 63} tone={hasEmail ? 'success' : isLost ? 'lost' : 'muted'} strong={isLost}>
        {hasEmail ? '✓ got the email' : isLost ? 'never gets the email' : 'no email yet'}
      </Label>
    </>
  );
}
