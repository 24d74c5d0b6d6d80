import { Store } from '#lib/store.ts';
import { commonPrefix, type Action, type Replayed } from '#engine/replay/index.ts';
import { changed, type Message, type Question, type ShownChange, type Subject } from './messages.ts';
import type { Shown } from '#workbench/prompt/simulation.ts';
import type { ScriptView } from '#workbench/prompt/traced-script.ts';

/** `slow` means that a request has run long enough to offer Stop, and `missing` that the worker failed to load. */
export type WorkerState = 'quick' | 'slow' | 'missing';

/** How long a request runs before the reader can stop it, in ms. */
const SLOW_AFTER = 150;

type Answer = Extract<Message, { readonly kind: 'replayed' | 'answer' | 'failed' }>;

/** A question that has not been answered. */
interface Asked {
  readonly log: readonly Action[];
  readonly of: Subject;
  readonly settle: (answer: Answer) => void;
  /** Called when the reader stops it. */
  readonly stop: () => void;
}

/** A log and its result. */
interface Checkpoint {
  readonly log: readonly Action[];
  readonly shown: Shown;
}

/** A simulation in a worker: commands never block the page, and can be stopped. */
export class RemoteSimulation {
  readonly #create: () => Worker;
  #worker: Worker | undefined;
  #isReady = false;
  readonly #store = new Store<{ readonly state: WorkerState }>({ state: 'quick' });
  readonly #asked = new Map<number, Asked>();
  #lastId = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The log that the worker has. */
  #log: readonly Action[] = [];
  /** The last complete replay, and the latest result from the worker, which may be a progress report. */
  #completed: Checkpoint;
  #latest: Checkpoint;

  /**
   * @param create starts the worker
   * @param start what the page shows before the worker starts
   */
  constructor(create: () => Worker, start: Checkpoint) {
    this.#create = create;
    this.#completed = start;
    this.#latest = start;
  }

  readonly state = (): WorkerState => this.#store.get().state;

  /** @returns a function that unsubscribes */
  readonly subscribe = (listener: () => void): (() => void) => this.#store.subscribe(listener);

  /** As {@link Simulation.replay}. If it is stopped, the result covers the actions before the one that was running. */
  readonly replay = (log: readonly Action[]): Promise<Replayed<Shown>> =>
    new Promise((resolve, reject) => {
      const asked: Asked = {
        log,
        of: { what: 'replay' },
        settle: (answer) => {
          if (answer.kind !== 'replayed') return reject(new Error(answer.kind === 'failed' ? answer.why : ''));
          this.#completed = this.#applyChange(log.slice(0, answer.stopped?.at ?? log.length), answer.shown);
          resolve({ shown: this.#completed.shown, stopped: answer.stopped });
        },
        stop: () => resolve(this.#partialResult(log)),
      };
      this.#ask(asked);
    });

  /** As {@link Simulation.script}. */
  readonly script = (log: readonly Action[]): Promise<string> => this.#answerTo(log, { what: 'cli script' });

  /** As {@link Simulation.scriptView}. */
  readonly scriptView = (log: readonly Action[], at: number, position: number): Promise<ScriptView> =>
    this.#answerTo(log, { what: 'script view', at, position });

  /** Starts the worker just before it is needed, so that people who only read the page never load it. */
  readonly prepare = (): void => {
    if (this.state() !== 'missing') this.start();
  };

  /** Preloads the Lua interpreter. */
  readonly prepareScripts = (): void => this.#post(0, { log: this.#log, of: { what: 'scripts' } });

  /** Starts the worker unless it is running. This also retries after it failed to load. */
  readonly start = (): void => {
    if (this.#worker) return;
    this.#log = [];
    this.#setState('quick');
    try {
      const worker = this.#create();
      worker.addEventListener('message', ({ data }: MessageEvent<Message>) => this.#handleMessage(data));
      worker.addEventListener('error', () => this.#handleCrash());
      this.#worker = worker;
    } catch {
      return this.#setState('missing');
    }
    for (const [id, asked] of this.#asked) this.#post(id, asked);
  };

  /** Stops every pending request immediately. */
  readonly stop = (): void => {
    const asked = [...this.#asked.values()];
    this.#terminate();
    this.#asked.clear();
    this.#setState('quick');
    for (const { stop } of asked) stop();
  };

  #applyChange(log: readonly Action[], change: ShownChange): Checkpoint {
    this.#latest = { log, shown: changed(this.#latest.shown, change) };
    return this.#latest;
  }

  /** The result of a stopped replay: the longest prefix of its log whose result is already known. */
  async #partialResult(log: readonly Action[]): Promise<Replayed<Shown>> {
    const why = 'you stopped it';
    const [known] = [this.#completed, this.#latest]
      .filter((start) => commonPrefix(start.log, log) === start.log.length)
      .toSorted((a, b) => b.log.length - a.log.length);
    if (known) return { shown: known.shown, stopped: { at: known.log.length, why } };
    return { ...(await this.replay([])), stopped: { at: 0, why } };
  }

  #answerTo<T extends string | ScriptView>(log: readonly Action[], of: Subject): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#ask({
        log,
        of,
        settle: (answer) => (answer.kind === 'answer' ? resolve(answer.answer as T) : reject(new Error(answer.kind))),
        stop: () => reject(new Error('stopped')),
      });
    });
  }

  #ask(asked: Asked): void {
    this.#lastId += 1;
    const isFirst = this.#asked.size === 0;
    this.#asked.set(this.#lastId, asked);
    // Starting the worker posts whatever was asked.
    if (!this.#worker) return this.prepare();
    this.#post(this.#lastId, asked);
    if (isFirst) this.#startSlowTimer();
  }

  #post(id: number, { log, of }: Pick<Asked, 'log' | 'of'>): void {
    const keep = commonPrefix(this.#log, log);
    this.#log = log;
    const question: Question = { id, keep, add: log.slice(keep), of };
    this.#worker?.postMessage(question);
  }

  #handleMessage(message: Message): void {
    if (message.kind === 'missing') return this.#handleLoadFailure();
    if (message.kind === 'ready') {
      this.#isReady = true;
      if (this.#asked.size > 0) this.#startSlowTimer();
      return;
    }
    const asked = this.#asked.get(message.id);
    if (message.kind === 'progress') {
      if (asked) this.#applyChange(asked.log.slice(0, message.done), message.shown);
      return;
    }
    this.#asked.delete(message.id);
    if (this.#asked.size === 0) this.#clearSlowTimer();
    asked?.settle(message);
  }

  #startSlowTimer(): void {
    if (!this.#isReady) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#setState('slow'), SLOW_AFTER);
  }

  #clearSlowTimer(): void {
    clearTimeout(this.#timer);
    this.#setState('quick');
  }

  /** An error before the worker is ready means that it failed to load. */
  #handleCrash(): void {
    if (!this.#isReady) return this.#handleLoadFailure();
    this.#terminate();
    this.#setState('quick');
    const lost = [...this.#asked];
    this.#asked.clear();
    for (const [id, { settle }] of lost)
      settle({ kind: 'failed', id, why: 'the simulator crashed, possibly because it ran out of memory' });
  }

  /** Pending requests are kept until the reader tries again. */
  #handleLoadFailure(): void {
    this.#terminate();
    this.#setState('missing');
  }

  #terminate(): void {
    clearTimeout(this.#timer);
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#isReady = false;
  }

  #setState(state: WorkerState): void {
    if (state !== this.state()) this.#store.set({ state });
  }
}
