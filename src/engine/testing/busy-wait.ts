/** Only BullMQ 4 sends this itself. Later versions move a job inside a script. */
const TAKES_WITHOUT_BLOCKING = /^\*3\r\n\$9\r\nrpoplpush\r\n\$\d+\r\n.*:wait\r\n\$\d+\r\n.*:active\r\n$/;
const NO_JOB = new Set(['$-1\r\n', '_\r\n']);
/** More than a worker that is not spinning sends in a row. */
const MAX_EMPTY_FETCHES = 20;

/**
 * BullMQ 4 does not block for the last 50 ms before a job is due. It asks again and again until the clock gets there,
 * which a fake clock never does while replies keep coming. This recognises that loop on one connection.
 */
export class BusyWaitDetector {
  #count = 0;
  #lastTime = 0;

  /** Records an exchange, and returns whether its reply should wait for the next millisecond. */
  record(request: string, reply: string): boolean {
    const now = Date.now();
    const isEmptyFetch = NO_JOB.has(reply) && TAKES_WITHOUT_BLOCKING.test(request);
    this.#count = isEmptyFetch && now - this.#lastTime <= 1 ? this.#count + 1 : 0;
    this.#lastTime = now;
    return this.#count > MAX_EMPTY_FETCHES;
  }
}
