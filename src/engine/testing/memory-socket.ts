import { Duplex } from 'node:stream';
import { BusyWaitDetector } from './busy-wait.ts';
import { schedule } from './clock/current-clock.ts';
import { afterMicrotasks } from './clock/fake-timers.ts';
import type { Session } from './simulator.ts';
import type { TestServer } from './test-server.ts';

const TLS_HANDSHAKE = '\x16\x03';
const NO_TLS =
  'The simulator cannot answer a TLS handshake. Call intercept() before the client is loaded, or turn TLS off.';

/** The part of `net.Socket` that Redis clients use, for a server in this process. */
export class MemorySocket extends Duplex {
  /** True until {@link open} is called. */
  connecting = true;
  readonly #server: TestServer;
  #session: Session | undefined;
  readonly #busyWait = new BusyWaitDetector();
  #request = '';
  #replies = '';
  /** Replaces every reply of this round trip, because a client ignores the first ones of a transaction. */
  #refusal: string | undefined;
  #cancelFlush: (() => void) | undefined;
  #isFlushQueued = false;
  #hasEnded = false;

  constructor(server: TestServer) {
    super({ allowHalfOpen: false });
    this.#server = server;
    // Like a real socket, this keeps what is written before it has connected.
    this.cork();
  }

  open(): void {
    this.connecting = false;
    this.#session = this.#server.connect({
      address: 'memory:0',
      send: (reply) => this.#receive(reply),
      hangUp: () => {
        this.#hasEnded = true;
        this.#flushSoon();
      },
    });
    this.uncork();
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: (error?: Error) => void): void {
    if (this.#request === '' && chunk.toString('latin1', 0, 2) === TLS_HANDSHAKE) return done(new Error(NO_TLS));
    this.#request = chunk.toString('latin1');
    this.#session?.receive(this.#request);
    done();
  }

  override _final(done: () => void): void {
    if (this.#session) this.#session.close();
    else this.destroy();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.connecting = false;
    this.#session?.close();
    done(error);
  }

  setNoDelay = (): this => this;
  setKeepAlive = (): this => this;
  setTimeout = (): this => this;
  ref = (): this => this;
  unref = (): this => this;

  #receive(reply: string): void {
    if (this.#replies === '') this.#refusal = this.#server.loopGuard.count(this.#request);
    this.#replies += this.#refusal ?? reply;
    if (this.#busyWait.record(this.#request, reply)) this.#cancelFlush ??= schedule(1, () => this.#flush());
    else this.#flushSoon();
  }

  #flushSoon(): void {
    if (this.#isFlushQueued) return;
    this.#isFlushQueued = true;
    this.#server.loopGuard.deliver(() => {
      this.#isFlushQueued = false;
      this.#flush();
    });
  }

  #flush(): void {
    this.#cancelFlush?.();
    this.#cancelFlush = undefined;
    const replies = this.#replies;
    this.#replies = '';
    if (this.destroyed) return;
    if (replies) this.push(replies, 'latin1');
    // As on a real socket, whoever awaits the last reply runs before the end. The stream may take a tick to emit it.
    if (this.#hasEnded) afterMicrotasks(() => afterMicrotasks(() => this.destroyed || this.push(null)));
  }
}
