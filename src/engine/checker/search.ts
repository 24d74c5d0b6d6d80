import { isIndependent, type Footprint } from './footprint.ts';
import { CRASH, type Chooser, type Move } from './race.ts';

export interface Coverage {
  /** How many orders were covered. It takes fewer runs, because orders that reach the same state continue in the same way. */
  readonly orders: number;
  readonly runs: number;
  /** False if a limit or a failure ended the search, or if any run left out a possible move. */
  readonly isComplete: boolean;
}

export interface SearchResult extends Coverage {
  /** What the first failing run threw, and its moves. */
  readonly failed?: { readonly error: unknown; readonly order: readonly Move[] };
}

export interface SearchLimits {
  readonly runs: number;
  /** Moves in all runs together. */
  readonly moves: number;
  /** Later moves of a run are not varied. */
  readonly depth: number;
}

export const SEARCH_LIMITS: SearchLimits = { runs: 400, moves: 10_000, depth: 300 };

/** Thrown through a run that has reached a state that another run explores. */
const ALREADY_SEEN = new Error('This state has been reached before.');

/** Taking turns exposes most races immediately, and makes the clearest picture. */
function alternate(options: readonly Move[], previous: Move | undefined): Move | undefined {
  return options.find((move) => move !== previous && move !== CRASH) ?? options[0];
}

/** Follows `order` as far as the code allows. Moves that no longer apply are skipped. */
export function follow(order: readonly Move[]): Chooser {
  const rest = [...order];
  let previous: Move | undefined;
  return (options) => {
    const index = rest.findIndex((move) => options.includes(move));
    previous = index === -1 ? alternate(options, previous) : rest.splice(0, index + 1).at(-1);
    return previous;
  };
}

/**
 * Repeats a deterministic run with every order of moves, until one throws. Orders that differ early are tried first.
 * @param run must let errors from its chooser through
 */
export async function search(run: (choose: Chooser) => Promise<void>, limits = SEARCH_LIMITS): Promise<SearchResult> {
  const root = new State();
  const states = new Map<string, State>();
  const branches = [{ from: root, prefix: [] as Move[] }];
  let [runs, moves, isCut] = [0, 0, false];
  // Runs add branches while this loop is reading them.
  for (const { from, prefix } of branches) {
    if (from.inferMove(prefix.at(-1))) continue;
    if (runs >= limits.runs || moves >= limits.moves) return { orders: root.countOrders(), runs, isComplete: false };
    const order: Move[] = [];
    let current = from;
    const choose: Chooser = (options, getState, { footprint, hasSkipped = false } = {}) => {
      const previous = order.at(-1);
      // One long turn reaches the most new states, but two processes may have to take turns to finish at all.
      const stays = runs > 0 && order.length < limits.depth / 2 && previous !== undefined && options.includes(previous);
      const move = prefix[order.length] ?? (stays ? previous : alternate(options, previous));
      isCut ||= hasSkipped || (order.length >= limits.depth && options.length > 1);
      if (order.length >= prefix.length && order.length <= limits.depth) {
        const key = getState();
        const seen = states.get(key);
        current = current.link(previous, seen ?? new State(), footprint);
        if (seen) throw ALREADY_SEEN;
        states.set(key, current);
        const others = order.length < limits.depth ? options.filter((other) => other !== move) : [];
        for (const other of others) branches.push({ from: current, prefix: [...order, other] });
      }
      if (move !== undefined) order.push(move);
      return move;
    };
    try {
      // oxlint-disable-next-line no-await-in-loop -- each run adds the branches for later ones
      await run(choose);
    } catch (error) {
      if (error !== ALREADY_SEEN)
        return { orders: root.countOrders(), runs: runs + 1, isComplete: false, failed: { error, order } };
    }
    runs += 1;
    moves += order.length;
  }
  return { orders: root.countOrders(), runs, isComplete: !isCut };
}

/** A point in a race. The move from the root to the first state is undefined. */
class State {
  readonly #edges = new Map<Move | undefined, { readonly to: State; readonly footprint: Footprint | undefined }>();
  readonly #parents: { readonly state: State; readonly move: Move | undefined }[] = [];
  #orders: number | undefined;

  link(move: Move | undefined, to: State, footprint: Footprint | undefined): State {
    this.#edges.set(move, { to, footprint });
    to.#parents.push({ state: this, move });
    return to;
  }

  /** Links a move without a run, if it is independent of the one before and the other order of the two is known. */
  inferMove(move: Move | undefined): boolean {
    for (const { state, move: earlier } of this.#parents) {
      const swapped = earlier === move ? undefined : state.#edges.get(move);
      const target = swapped && swapped.to.#edges.get(earlier)?.to;
      if (!target || !isIndependent(state.#edges.get(earlier)!.footprint, swapped.footprint)) continue;
      this.link(move, target, swapped.footprint);
      return true;
    }
    return false;
  }

  /** The number of paths from here to an end. Call it only once the search is over. */
  countOrders(): number {
    this.#orders ??= [...this.#edges.values()].reduce((sum, { to }) => sum + to.countOrders(), 0) || 1;
    return this.#orders;
  }
}
