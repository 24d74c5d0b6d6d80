import { Actor, Arrow, Job, KeyList, Slot, Worker, type JobProps, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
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
import { CHARGE_DUE, DURATION, EMAIL_ADDED, JOBS, KEYS, LINKS } from './simulation.ts';
import { BEAT_MS } from './story.ts';

interface PartProps {
  readonly instant: Instant;
  readonly layout: Layout;
}
type Look = Pick<JobProps, 'detail' | 'tone' | 'look'>;

export function Drawing(props: DrawingProps<CutState, CutActions>): ReactNode {
  const { frame, act, isNarrow } = props;
  const instant = instantOf(frame.state, frame.time);
  const { run, settings, now } = instant;
  const live = liveServer(instant);
  const layout = layoutOf(props, live);
  const cut = cutLinks(instant);
  const isRecent = ({ at }: { readonly at: number }): boolean => now - at <= BEAT_MS;
  const running = run.attempts.find(isRecent);
  const activity = {
    producer: run.added.some(isRecent),
    worker: running !== undefined,
    replica: run.writes.some(isRecent),
  };
  const workerStatus = running ? 'busy' : cut.includes('worker') ? 'cut off' : 'idle';
  const lastAttempt = run.attempts.at(-1);
  const repeated = repeatedAttempt(instant);
  // A phone has room for only the latest run.
  const log = isNarrow ? run.attempts.slice(-1) : run.attempts;
  return (
    <>
      <Producer {...{ instant, layout }} />
      <RedisServer server="primary" {...{ instant, layout }} />
      <RedisServer server="replica" {...{ instant, layout }} />
      <Worker {...layout.worker.rect} status={(!isNarrow || !lastAttempt) && workerStatus} />
      {log.map((attempt, index) => (
        <Job
          key={attempt.at}
          {...layout.worker.card(index)}
          name={attempt.id}
          detail={attempt === repeated ? 'ran again' : 'ran'}
          tone={attempt === repeated ? 'lost' : 'success'}
          from={layout[live].card(attempt.id === 'charge' ? 0 : 1)}
        />
      ))}
      <Arrow {...layout.routes.customer} tone={running ? 'ink' : 'muted'} weight={running ? 3.5 : 1.5} />
      <Customer {...{ instant, layout, isNarrow }} />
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

function Producer({ instant: { run, now }, layout: { producer } }: PartProps): ReactNode {
  return (
    <>
      <Actor kind="service" name="Producer" {...producer.rect} />
      {JOBS.map((id, index) => {
        const isAdded = run.added.some((job) => job.id === id);
        if (!isAdded && now < EMAIL_ADDED) return <Slot key={id} {...producer.card(index)} />;
        const look: Look = isAdded ? { detail: 'added', tone: 'muted' } : { detail: 'not sent', look: 'ghost' };
        return <Job key={id} {...producer.card(index)} name={id} {...look} />;
      })}
    </>
  );
}

/** How a server's copy of a job is drawn, or undefined if the job does not exist yet. */
function lookOn(server: Server, instant: Instant, id: string): Look | undefined {
  const stored = stateOn(server, instant, id);
  const original = stateOn('primary', instant, id);
  if (!stored) return original && { detail: 'missing', tone: 'lost', look: 'ghost' };
  const detail = stored === 'completed' ? 'done' : 'delayed';
  if (server === 'primary' && hasCrashed(instant)) return { detail, tone: 'muted', look: 'ghost' };
  if (stored === 'completed') return { detail, tone: 'success' };
  if (original === 'completed') return { detail: 'still to run', tone: 'lost' };
  return id === 'charge' && instant.now > CHARGE_DUE ? { detail: 'overdue', tone: 'due' } : { detail };
}

function RedisServer({ server, instant, layout }: PartProps & { readonly server: Server }): ReactNode {
  const { rect, card } = layout[server];
  const isLive = server === liveServer(instant);
  const isBehind = writesOn('replica', instant).length < instant.run.writes.length;
  const copyStatus = isBehind ? 'out of date' : 'up to date';
  return (
    <>
      {server === 'primary' ? (
        <Actor
          kind="server"
          name="Primary"
          {...rect}
          status={hasCrashed(instant) ? <b>crashed</b> : 'in use'}
          tone={hasCrashed(instant) ? 'lost' : 'ink'}
        />
      ) : (
        <Actor
          kind="server"
          name="Replica"
          {...rect}
          status={isLive ? <b>now in use</b> : copyStatus}
          tone={isLive ? 'ink' : undefined}
        />
      )}
      {JOBS.map((id, index) => {
        const look = lookOn(server, instant, id);
        if (!look) return <Slot key={id} {...card(index)} />;
        const source = stateOn(server, instant, id) && layout[isLive ? 'producer' : 'primary'];
        return <Job key={`${id} ${Boolean(source)}`} {...card(index)} name={id} {...look} from={source?.card(index)} />;
      })}
    </>
  );
}

/** What the jobs did: a payment for each run of `charge`, and the email. */
function Customer({ instant, layout, isNarrow }: PartProps & { readonly isNarrow: boolean }): ReactNode {
  const { rect, card } = layout.customer;
  const payments = instant.run.attempts.filter(({ id }) => id === 'charge');
  const hasEmail = instant.run.attempts.some(({ id }) => id === 'email');
  const isLost = instant.now === DURATION && lostJob(instant) !== undefined;
  const isRepeated = repeatedAttempt(instant) !== undefined;
  const from = layout.worker.card(0);
  const emailCard = card(isNarrow ? 0 : 2);
  const paymentCard = (index: number): Rect => card(isNarrow ? index + 1 : index);
  const hasRoom = !isNarrow || rect.width >= 220;
  return (
    <>
      <Actor
        kind="user"
        name="Customer"
        {...rect}
        inline={isNarrow}
        status={isRepeated && hasRoom && <b>charged twice</b>}
        tone={isRepeated || isLost ? 'lost' : undefined}
      />
      {payments.length === 0 && <Job {...paymentCard(0)} name="$40" detail="unpaid" tone="muted" look="ghost" />}
      {payments.map(({ at, secondsLate }, index) => (
        <Job
          key={at}
          {...paymentCard(index)}
          from={from}
          name="$40"
          look="filled"
          tone={index > 0 ? 'lost' : 'success'}
          detail={index > 0 ? 'again' : secondsLate > 0 ? 'late' : 'paid'}
        />
      ))}
      {hasEmail && <Job {...emailCard} from={from} name="email" detail="sent" tone="success" look="filled" />}
      {isLost && <Job {...emailCard} name="email" detail="lost" tone="lost" look="crossed" />}
      {!hasEmail && !isLost && <Job {...emailCard} name="email" detail="not yet" tone="muted" look="ghost" />}
    </>
  );
}
