import { realTime } from '../clock/current-clock.ts';
import { hasFakeTimers } from '../clock/fake-timers.ts';
import { describeJobs, findActiveJobs } from './active-jobs.ts';
import { newestFakeTimer, newestPromise, observeReaction } from './reaction.ts';
import { beginWait, endWait, hasActiveJob, type Wait } from './waits.ts';

/** A job that neither ends nor starts a fake timer after a reply gets this long to receive more, in real ms. */
const GRACE = 100;

/** The other end of an exchange. */
export interface Peer {
  readonly name: string;
  readonly isClosed: () => boolean;
  /** Whether nothing is listening for a reply. */
  readonly isIgnored?: () => boolean;
  /** Whether it can't reply until the fake clock moves. */
  readonly isAsleep?: () => boolean;
  /** Whether the application is visibly waiting for the next piece of data. */
  readonly hasReader?: () => boolean;
}

/**
 * Requests and replies in an unknown protocol. A client keeps a promise for each request, so a reply is taken to be
 * complete when its data settles a promise that already existed. The earlier pieces of a reply settle none.
 */
export class Exchange {
  readonly #peer: Peer;
  #wait: Wait | undefined;
  #unanswered = 0;
  #promiseAtLastSend = NaN;
  #isMidReply = false;
  #grace: { readonly until: number; readonly timer: unknown } | undefined;
  /** The fake time of the last request. */
  #sentAt = NaN;
  #hasTimedOut = false;
  #hasWarned = false;

  constructor(peer: Peer) {
    this.#peer = peer;
  }

  send(): void {
    const previous = this.#wait;
    this.#hasTimedOut ||= previous?.hasTimedOut ?? false;
    if (previous?.hasTimedOut && hasActiveJob(previous)) return;
    if (!previous || !hasActiveJob(previous)) this.#unanswered = 0;
    // One request can take several writes, or several steps of a handshake.
    const isNewRequest = !this.#isMidReply && this.#promiseAtLastSend !== newestPromise();
    if (isNewRequest || this.#unanswered === 0) this.#unanswered += 1;
    this.#promiseAtLastSend = newestPromise();
    this.#isMidReply = false;
    this.#sentAt = Date.now();
    this.#wait = beginWait(this, {
      what: `a reply from ${this.#peer.name}`,
      isOver: this.#peer.isClosed,
      holdsClock: (wait) => this.#holdsClock(wait),
    });
  }

  /** Expects a new peer to speak first, as many servers and programs do. */
  start(): void {
    this.send();
    this.#isMidReply = true;
  }

  /** Wraps the event that announces a connection. */
  connect(emit: () => unknown): unknown {
    if (findActiveJobs().length === 0) return emit();
    const hasRequests = this.#unanswered > 0;
    this.#isMidReply = true;
    this.start();
    return hasRequests ? emit() : this.#observe(emit);
  }

  /** Wraps the delivery of data to the application. */
  receive(emit: () => unknown): unknown {
    this.#warnIfLate();
    return this.#observe(emit);
  }

  /** Call when the traffic turns out to be watched elsewhere. */
  cancel(): void {
    this.#wait = undefined;
    endWait(this);
  }

  #observe(emit: () => unknown): unknown {
    const wait = this.#wait;
    if (!wait) return emit();
    this.#isMidReply = true;
    return observeReaction(emit, ({ settled, timer, isReading }) => {
      // If the client has sent its next request, that one has taken the place of the one that was answered.
      const needsMore = this.#wait !== wait || (timer === undefined && (isReading || this.#peer.hasReader?.()));
      const answered = this.#wait === wait ? settled : Math.max(0, settled - 1);
      this.#unanswered = Math.max(this.#unanswered - answered, needsMore ? 1 : 0);
      if (settled > 0) this.#isMidReply = false;
      this.#grace = timer === undefined ? { until: realTime() + GRACE, timer: newestFakeTimer() } : undefined;
    });
  }

  #holdsClock(wait: Wait): boolean {
    if (this.#peer.isAsleep?.()) {
      this.#sentAt = NaN;
      return false;
    }
    if (this.#peer.isIgnored?.()) return false;
    // A heartbeat outside a job costs only one timeout.
    if (wait.jobs.length === 0) return wait.beganInAdvance && this.#unanswered > 0 && !this.#hasTimedOut;
    if (this.#unanswered > 0) return hasActiveJob(wait);
    const grace = this.#grace;
    if (!grace || grace.timer !== newestFakeTimer() || realTime() >= grace.until) return false;
    return wait.jobs.every((job) => job.isActive());
  }

  /** Reports the cases in which the rule above has let the clock go too early. */
  #warnIfLate(): void {
    const wait = this.#wait;
    if (!wait || wait.hasTimedOut || this.#hasWarned || !hasFakeTimers()) return;
    const late = Date.now() - this.#sentAt;
    const jobs = (wait.jobs.length > 0 ? wait.jobs : findActiveJobs()).filter((job) => job.isActive());
    const isExpected = jobs.length > 0 || (wait.beganInAdvance && this.#unanswered > 0);
    if (!(late > 0 && isExpected)) return;
    this.#hasWarned = true;
    console.warn(
      `${describeJobs(jobs)} may have been waiting for data from ${this.#peer.name}, which arrived ${late} ms of fake ` +
        "time after the last request. If so, this test's result depends on the machine's speed. " +
        'Move the clock only with advance(), and mock this call if the warning remains.',
    );
  }
}
