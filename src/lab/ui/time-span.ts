const UNITS = [
  { symbol: 'd', ms: 86_400_000, spelling: /^(d|days?)$/ },
  { symbol: 'h', ms: 3_600_000, spelling: /^(h|hours?)$/ },
  { symbol: 'min', ms: 60_000, spelling: /^(m|mins?|minutes?)$/ },
  { symbol: 's', ms: 1000, spelling: /^(|s|secs?|seconds?)$/ },
  { symbol: 'ms', ms: 1, spelling: /^ms$/ },
];

/** Reads a number and a unit, such as `1.5 h`, as whole ms. A bare number is in seconds. */
export function parseSpan(text: string): number | undefined {
  const match = /^(-?(?:\d+|\d*\.\d+)) *([a-z]*)$/.exec(text.trim().toLowerCase());
  const unit = match && UNITS.find(({ spelling }) => spelling.test(match[2]!));
  return unit ? Math.round(Number(match[1]) * unit.ms) : undefined;
}

/** Uses the largest unit that divides the span evenly, or else seconds. */
export function formatSpan(ms: number): string {
  const unit = ms !== 0 && UNITS.slice(0, 3).find((candidate) => ms % candidate.ms === 0);
  return unit ? `${ms / unit.ms} ${unit.symbol}` : `${ms / 1000} s`;
}
