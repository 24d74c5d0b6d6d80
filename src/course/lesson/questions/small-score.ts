/** A composite score that is small enough to read. The tie-breaker must be below 100. */
export function smallScore(priority: number, tieBreaker: number): number {
  return priority * 100 + tieBreaker;
}
