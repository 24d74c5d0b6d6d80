/** Thrown when a {@link Budget} runs out. It is not a reply or a Lua error, so scripts cannot catch it. */
export class BudgetSpent extends Error {
  override readonly name = 'BudgetSpent';
}

/**
 * A limit on work rather than time, so that a run stops at the same point on every machine. One unit is roughly one
 * script step, one element visited or {@link BYTES_PER_UNIT} bytes copied.
 */
export class Budget {
  readonly #units: number;
  /** The current limit, which {@link within} lowers temporarily. */
  #bound: number;
  #spent = 0;

  /** @param units defaults to unlimited */
  constructor(units = Infinity) {
    this.#units = units;
    this.#bound = units;
  }

  get spent(): number {
    return this.#spent;
  }

  /** Units remaining; negative once the budget has run out. */
  get left(): number {
    return this.#units - this.#spent;
  }

  /** Whether a limit applies. */
  get isBounded(): boolean {
    return this.#bound !== Infinity;
  }

  /** @throws {BudgetSpent} if this exceeds the limit */
  spend(units: number): void {
    this.#spent += units;
    if (this.#spent > this.#bound) throw new BudgetSpent('The budget is spent.');
  }

  /** @throws {BudgetSpent} if this exceeds the limit */
  spendBytes(bytes: number): void {
    this.spend(bytes / BYTES_PER_UNIT);
  }

  /**
   * Runs what may spend a part of the budget.
   * @throws {BudgetSpent} when the part is spent; when all is, {@link left} is less than 0
   */
  within<T>(units: number, action: () => T): T {
    const bound = this.#bound;
    this.#bound = Math.min(bound, this.#spent + units);
    try {
      return action();
    } finally {
      this.#bound = bound;
    }
  }
}

export const BYTES_PER_UNIT = 16;

/**
 * The running command's budget; unlimited between commands. Data structures and parsers charge it as they iterate,
 * so commands do not have to.
 */
let running = new Budget();

/** Spends the budget of the running command. @throws {BudgetSpent} */
export function spend(units: number): void {
  running.spend(units);
}

/** Spends the budget of the running command. @throws {BudgetSpent} */
export function spendBytes(bytes: number): void {
  running.spendBytes(bytes);
}

function bytesIn(words: readonly string[]): number {
  let bytes = 0;
  for (const word of words) bytes += word.length;
  return bytes;
}

/** Charges a budget for a command's words, then runs the command against it. @throws {BudgetSpent} */
export function runOn<T>(budget: Budget, words: readonly string[], command: () => T): T {
  const outer = running;
  running = budget;
  try {
    if (budget.isBounded) budget.spend(1 + words.length + bytesIn(words) / BYTES_PER_UNIT);
    return command();
  } finally {
    running = outer;
  }
}
