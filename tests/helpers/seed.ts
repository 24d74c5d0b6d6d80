/** Vitest loads this before every test file, so that a property test fails or passes in the same way on every run. */
import * as fc from 'fast-check';

/** Set `SEED` to try other cases. */
export const SEED = Number(process.env.SEED || 1);
if (!Number.isSafeInteger(SEED)) throw new Error(`SEED must be a whole number, but it is "${process.env.SEED}".`);

fc.configureGlobal({ seed: SEED });
