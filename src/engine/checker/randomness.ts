import { seededRandom } from '#engine/redis/index.ts';

/** Notes whether a trial depended on chance. Seeds are fixed, so a search misses the orders that other numbers allow. */
export class Randomness {
  isUsed = false;

  createGenerator(seed: number): () => number {
    const random = seededRandom(seed);
    return () => {
      this.isUsed = true;
      return random();
    };
  }

  /** Counts a command whose script may call `math.random`. Lua has its own generator, so only the text is checked. */
  observeCommand([name = '', first = '', second = '']: readonly string[]): void {
    const source = /^eval/i.test(name) ? first : /^script$/i.test(name) ? second : '';
    this.isUsed ||= /\brandom\b/.test(source) && /\bmath\b/.test(source);
  }
}
