import {
  anyCredentials,
  seededRandom,
  type Client,
  type Connection,
  type Effect,
  type Server,
} from '#engine/redis/index.ts';
import { activeServers } from './advance/advance.ts';
import { QueueActivity } from './advance/queue-activity.ts';
import { ChainGuard } from './chain-guard.ts';
import { followClock, schedule, setClockUser } from './clock/current-clock.ts';
import { LoopGuard } from './loop-guard.ts';
import { JobLocks } from './real-io/active-jobs.ts';
import { RealTimerWorkers } from './real-timer-workers.ts';
import { createSimulator, type Session } from './simulator.ts';

const UNSUPPORTED = /^(-ERR (?:unknown (?:sub|Redis )?command|Unknown option .* for CONFIG SET).*?)[ .]*\r\n$/i;
const NOT_SIMULATED = 'The Redis simulator in @time-delay-priority/testing does not support this command.';

/** The simulator, connected to everything in this package that watches its commands. */
export class TestServer {
  readonly loopGuard: LoopGuard;
  readonly #simulator: Server;
  readonly #activity: QueueActivity;
  readonly #realTimerWorkers: RealTimerWorkers;
  readonly #chainGuard: ChainGuard;
  readonly #jobLocks: JobLocks;
  readonly #connections = new Set<Connection>();
  /** The connection whose request is being answered. */
  #sender: Connection | undefined;
  #isStopped = false;

  constructor(loopLimit: number) {
    this.loopGuard = new LoopGuard(loopLimit);
    this.#simulator = createSimulator(seededRandom(1), {
      commands: anyCredentials,
      schedule: (ms, callback) => this.#scheduleTimeout(ms, callback),
    });
    const { redis } = this.#simulator;
    this.#activity = new QueueActivity(redis);
    this.#realTimerWorkers = new RealTimerWorkers(redis);
    this.#chainGuard = new ChainGuard(redis, loopLimit);
    this.#jobLocks = new JobLocks(redis);
    redis.observer = (effect) => this.#observe(effect);
  }

  connect(client: Client): Session {
    followClock();
    const connection = this.#simulator.connect({
      address: client.address,
      send: (reply) => client.send(reply.replace(UNSUPPORTED, `$1. ${NOT_SIMULATED}\r\n`)),
      hangUp: () => {
        followClock()?.skipper?.interrupt();
        this.#connections.delete(connection);
        this.#realTimerWorkers.forget(connection);
        this.#register();
        client.hangUp();
      },
    });
    this.#connections.add(connection);
    this.#register();
    return {
      receive: (bytes) => {
        if (this.#activity.touchesStalledCheck(bytes)) followClock()?.skipper?.wake();
        this.#sender = connection;
        connection.receive(bytes);
        this.#sender = undefined;
      },
      close: () => connection.close(),
    };
  }

  /** Closes every connection. The clients of a stopped server keep their timers, because they will reconnect. */
  disconnectAll(reason: 'stopped' | 'closed'): void {
    this.#isStopped = reason === 'stopped';
    if (reason === 'closed') this.#jobLocks.clear();
    for (const connection of this.#connections) connection.close();
    this.#register();
  }

  #register(): void {
    const hasClients = this.#connections.size > 0;
    if (hasClients) this.#isStopped = false;
    setClockUser(this, hasClients || this.#isStopped);
    if (hasClients) activeServers.add(this.#activity);
    else activeServers.delete(this.#activity);
  }

  #observe(effect: Effect): void {
    if (effect.hasChanged) this.loopGuard.noteChange();
    this.#jobLocks.record(effect);
    this.#chainGuard.record(effect);
    if (this.#activity.record(effect)) followClock()?.skipper?.interrupt();
    if (this.#sender) this.#realTimerWorkers.record(effect, this.#sender);
  }

  #scheduleTimeout(ms: number, callback: () => void): () => void {
    return schedule(ms, callback, this.#sender && this.#activity.recordBlock(this.#sender));
  }
}
