import { Store } from '#lib/store.ts';
import type { Action } from './action.ts';
import {
  AT_START,
  describeBadLink,
  describeFailure,
  describeStep,
  describeStop,
  nextAnnouncement,
  type Announcement,
} from './announcements.ts';
import { append, appliedActions, historyOf, replaceLast, seek, type History } from './history.ts';
import type { Replayable, Replayed } from './replayable.ts';
import { Stepping, type Position } from './stepping.ts';
import { TaskQueue, type Pending } from './task-queue.ts';

interface Status extends Position {
  readonly announcement: Announcement;
  /** Why a link or an action failed; empty otherwise. */
  readonly problem: string;
  /** Whether a replay is still running. */
  readonly isBusy: boolean;
  /** Whether the reader asked to see the last step happen, rather than arriving at it through history or a link. */
  readonly isWatched: boolean;
  /** Whether Back returns to the steps that a phrase or a restart replaced. */
  readonly canUndoReplacement: boolean;
  /** Set if the last change opened a link or a phrase. */
  readonly origin: 'link' | 'phrase' | undefined;
}

/** A snapshot to render. */
export type View<Shown> = Shown & Status;

interface Change<Shown> {
  readonly history: History;
  /** How many of its actions are new. */
  readonly added: number;
  /** Whether it replaces the old history even if none of the new actions can run. */
  readonly isReplacement?: true;
  readonly isWatched?: boolean;
  readonly origin?: Status['origin'];
  readonly announce?: (view: View<Shown>) => string | undefined;
  readonly problem?: string;
}

/**
 * Undo, redo and links for figures and the playground. Only the action log is stored; the view is replayed from it.
 * Changes apply in order, and synchronously whenever the replay is synchronous.
 */
export class TimeMachine<Shown extends object> {
  readonly #source: Replayable<Shown>;
  readonly #initialLog: readonly Action[];
  readonly #stepping: Stepping<Shown>;
  readonly #store: Store<View<Shown>>;
  readonly #queue = new TaskQueue({
    onError: (error) => this.#setStatus({ problem: describeFailure(error) }),
    onIdle: () => this.#setStatus({ isBusy: false }),
  });
  #history: History;

  /** @param start the initial log and the result of replaying it */
  constructor(source: Replayable<Shown>, start: { readonly log: readonly Action[]; readonly shown: Shown }) {
    this.#source = source;
    this.#initialLog = start.log;
    this.#history = historyOf(start.log);
    this.#stepping = new Stepping(source.substeps);
    this.#store = new Store<View<Shown>>({
      ...start.shown,
      ...this.#stepping.position(this.#history, start.shown),
      announcement: { text: '', turn: 0 },
      problem: '',
      isBusy: false,
      isWatched: false,
      canUndoReplacement: false,
      origin: undefined,
    });
  }

  readonly view = (): View<Shown> => this.#store.get();

  /** @returns a function that unsubscribes */
  readonly subscribe = (listener: () => void): (() => void) => this.#store.subscribe(listener);

  /**
   * Runs actions as one change.
   * @param actions a function receives the view once earlier changes have finished
   * @param isAnnounced false for actions driven by a timer
   */
  readonly do = (
    actions: readonly Action[] | ((view: View<Shown>) => readonly Action[]),
    isAnnounced = true,
  ): Pending =>
    this.#apply(() => {
      const added = typeof actions === 'function' ? actions(this.view()) : actions;
      return {
        history: append(this.#markPause(added[0]), added, this.#source.isContinuous),
        added: added.length,
        isWatched: true,
        announce: (view) => (isAnnounced ? this.#source.describe(view, added.length) : undefined),
      };
    });

  readonly goTo = (step: number): Pending =>
    this.#navigate(() => this.#stepping.goTo(this.#history, step, this.view()));

  readonly back = (): Pending =>
    this.#navigate(
      () =>
        this.#history.replacement?.undo?.() ?? this.#stepping.back(this.#history, this.view().position, this.view()),
    );

  readonly forward = (): Pending =>
    this.#navigate(() => this.#stepping.forward(this.#history, this.view().position, this.view()));

  /** Remembers the history. @returns a function that goes back to it, as if nothing had been done since */
  readonly bookmark = (): (() => Pending) => {
    const saved = this.#markPause();
    return () => this.#navigate(() => saved);
  };

  /** Starts again from the given log. */
  readonly begin = (log: readonly Action[], announcement?: string): Pending =>
    this.#replace(log, { announce: () => announcement });

  /** Replaces the whole history. @param choose receives the current one, once earlier changes have finished */
  readonly swap = (choose: (current: History) => History, announcement?: string): Pending =>
    this.#apply(() => {
      const history = choose(this.#history);
      return { history, added: history.position, isReplacement: true, announce: () => announcement };
    });

  readonly reset = (): Pending => this.begin(this.#initialLog, AT_START);

  /** Opens link text. A bad link sets `problem` and shows its readable part, or else the start. */
  readonly open = (link: string): Pending => {
    const { log, problem } = this.#source.decode(link);
    if (problem === undefined) return this.#replace(log, { origin: 'link' });
    return this.#replace(log ?? this.#initialLog, {
      origin: 'link',
      problem: describeBadLink(this.#source.linkName, problem, Boolean(log?.length)),
    });
  };

  /**
   * Opens a phrase's link text. Until the next step, Back returns to any steps that this replaces.
   * @param isWatched whether to play and announce its last step, as if the reader had just taken it
   */
  readonly show = (link: string, isWatched = true): Pending =>
    this.#openWithUndo(link, {
      isWatched,
      origin: 'phrase',
      announce: (view) => (isWatched ? this.#source.describe(view, 1) : undefined),
    });

  /** Starts again from link text, or from the start. Until the next step, Back returns to any steps that this replaces. */
  readonly restart = (link = ''): Pending => this.#openWithUndo(link, { announce: this.#describePosition });

  /** Resolves once every change requested so far has been applied. */
  readonly settled = (): Pending => this.#queue.pending;

  /** Every action, including those that Forward would restore. */
  readonly wholeLog = (): readonly Action[] => this.#history.log;

  /** The actions that lead to the current view. */
  readonly log = (): readonly Action[] => appliedActions(this.#history);

  /** The link text for the current view. */
  readonly link = (): string => this.#source.encode(this.log());

  #markPause(next?: Action): History {
    return replaceLast(this.#history, (last) => this.#source.markPause?.(last, next) ?? last);
  }

  #replace(log: readonly Action[], extra: Pick<Change<Shown>, 'announce' | 'problem' | 'origin'>): Pending {
    return this.#apply(() => ({ history: historyOf(log), added: log.length, isReplacement: true, ...extra }));
  }

  #openWithUndo(link: string, extra: Pick<Change<Shown>, 'announce' | 'isWatched' | 'origin'>): Pending {
    const restoreOpening = this.#source.saveOpening?.();
    const { log, problem } = this.#source.decode(link);
    if (problem !== undefined) return this.open(link);
    return this.#apply(() => {
      const replaced = this.#markPause();
      function undo(): History {
        restoreOpening?.();
        return replaced;
      }
      const replacement = replaced.replacement ?? { undo: replaced.log.length > 0 ? undo : undefined };
      return { history: { ...historyOf(log), replacement }, added: log.length, isReplacement: true, ...extra };
    });
  }

  #navigate(target: () => History): Pending {
    return this.#apply(() => ({ history: target(), added: 0, announce: this.#describePosition }));
  }

  readonly #describePosition = (view: View<Shown>): string =>
    this.#history.position === 0 ? AT_START : describeStep(view, this.#source.describe(view, 1));

  #apply(createChange: () => Change<Shown>): Pending {
    return this.#queue.enqueue(() => {
      const change = createChange();
      const replayed = this.#source.replay(appliedActions(change.history));
      if (!(replayed instanceof Promise)) return void this.#commit(change, replayed);
      this.#setStatus({ isBusy: true });
      return replayed.then((result) => this.#commit(change, result));
    });
  }

  #commit(change: Change<Shown>, { shown, stopped }: Replayed<Shown>): void {
    const { history, added, isReplacement, isWatched = false, origin, announce, problem = '' } = change;
    const firstNew = history.position - added;
    let view = this.view();
    if (!stopped || isReplacement || stopped.at > firstNew) {
      this.#history = stopped ? seek(history, stopped.at) : history;
      const canUndoReplacement = history.replacement?.undo !== undefined;
      view = {
        ...view,
        ...shown,
        ...this.#stepping.position(this.#history, shown),
        isWatched,
        canUndoReplacement,
        origin,
      };
    }
    this.#store.set({
      ...view,
      announcement: nextAnnouncement(view.announcement, stopped ? '' : announce?.(view)),
      problem: stopped ? describeStop(stopped.at - firstNew, added, stopped.why) : problem,
    });
  }

  #setStatus(status: Partial<Status>): void {
    this.#store.set({ ...this.view(), ...status });
  }
}
