import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scoreOf } from './formula.ts';
import { parseLine } from './line.ts';

// Each line's variables are given 3 and 2500, in order.
test.each([
  ['return -p * 1e4 + now', undefined, 'p now', -27_500],
  [
    'const score: number = (job.opts?.p ?? 0) * 1e4 + Date.now(); // oldest first',
    'JavaScript',
    'job.opts?.p now',
    32_500,
  ],
  ['score: Number(p) + new Date(job.at).getTime(),', undefined, 'p new Date(job.at).getTime()', 2503],
  ['BigInt(p) * 10n + parseInt(n, 10)', undefined, 'p n', 2530],
  ['score = job["p"] * 10**4 + time.time_ns() // 1_000  # µs', 'Python', 'job["p"] time.time_ns()', 30_002],
  ['-p * 2 // 4 + n', undefined, 'p n', 2498],
  ['score := float64(p)*-1e4 + float64(time.Now().Unix()) // 2 keys', 'Go', 'p time.Now().Unix()', -27_500],
  ['var s float64 = math.Pow(2, float64(p)) + float64(n/int64(time.Microsecond))', 'Go', 'p n', 10.5],
  ['final double s = (double) job.getP() * 10L + (long) (n / 1000d) * 1e2d;', 'Java', 'job.getP() n', 230],
  ['local s = tonumber(ARGV[1]) * 2^4 + ARGV[2] -- packed', 'Lua', 'ARGV[1] ARGV[2]', 2548],
  ["$score = (float) $job['p'] + (int) ($this->at / 1000); /* s */", 'PHP', "$job['p'] $this->at", 5],
  ['score = @p + (Time.now.to_f / 1000).to_i', 'Ruby', '@p Time.now.to_f', 5],
  ['const score = p * 1e4 // tier first\n  + Date.now();', 'JavaScript', 'p now', 32_500],
  ['// Packs two keys.\r\nconst score = p * 1e4 + // 4 digits\r\n  n; // done\r\n', 'JavaScript', 'p n', 32_500],
  ['return p * 1e4 // 0-9\n  + n;', undefined, 'p n', 32_500],
  ['s = p * 10 +\n  n // 1000;', undefined, 'p n', 32],
  ['// FIFO\np * 1e4 // tier comes first\n + n', undefined, 'p n', 32_500],
  ['/**\n * Costs $5.\n */\nlong s = p * 10000L // tier\n + n;', 'Java', 'p n', 32_500],
  ['$s = $p * 10000 # tier\n + $n; // arrival', 'PHP', '$p $n', 32_500],
  ['-- packed\nlocal s = p * 1e4 -- tier\n + n', 'Lua', 'p n', 32_500],
  ['s = self.p * 10 + \\\n  self.n // self.p  # bucket', 'Python', 'self.p self.n', 863],
  ['job[“p”] * 1e4 + job[‘n’]\u200e', undefined, `job["p"] job['n']`, 32_500],
  ['p * 1e4 + this.#seq # arrival', undefined, 'p this.#seq', 32_500],
  ['s := p*int64(time.Hour/time.Minute) + n', 'Go', 'p n', 2680],
])('reads %s', (text, language, names, score) => {
  const line = parseLine(text);
  expect([line.problem, line.language, line.names?.join(' ')]).toEqual([undefined, language, names]);
  expect(scoreOf(line, new Map(line.names.map((name, index) => [name, [3, 2500][index]])))).toBe(score);
});

test.each([
  ['log10(votes + 1) + createdAt / 45000000', '`log10()` is a logarithm'],
  ['Math.log(votes)', '`Math.log()` is a logarithm'],
  ['p + Math.random()', '`Math.random()`'],
  ['p + len(queue)', '`len()`'],
  ['p + age.Seconds()', '`age.Seconds()`'],
  ['p + System.nanoTime()', '`System.nanoTime()` isn’t a Unix time'],
  ['p + new Date().getSeconds()', 'only one part of a time'],
  ['p + Time.now.usec', 'only one part of a time'],
  ['p + datetime.now().microsecond', 'only one part of a time'],
  ['double score = lane * 1e12 + DateTime.Now.Ticks;', '`DateTime.Now.Ticks` isn’t supported'],
  ['lane * 1e18 + job.CreatedAt.UtcTicks', '`job.CreatedAt.UtcTicks`'],
  ['let score = band as f64 * 1e13 + queued_ms as f64;', '`as f64` isn’t supported. Remove the cast'],
  ['p * 1e9 // FIFO\n + new Date(at).getTime()', 'a comment or a division'],
  ['p * 1e13 // 0-9\n + n', 'a comment or a division'],
  ['n + p * 1e13 // 1-10', 'a comment or a division'],
  ['let score: f32 = priority * 1e13 + now_ms;', '`f32` is Rust'],
  ['let score: u64 = priority * 10_000_000_000 + now_ms / 1000;', '`u64` is Rust'],
  ['let mut score = priority * 1e13 + now_ms;', '`let mut` is Rust'],
  ['(Time.now + 5.minutes).to_f', '`5.minutes`'],
  ['p + DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()', 'Replace it with a variable'],
  ['p + float32(now)', '`float32()`'],
  ['double s = (float) p + now;', '`(float)` is a 32-bit float'],
  ['p * 1e13f + now', '`1e13f`'],
  ['(long) p << 42 | now', '`<<`'],
  ['p * 2^32', 'XOR'],
  ['score += p', '`+=`'],
  ['now if p else 0', '`if`'],
  ['r.zadd("q", {id: p})', '`zadd`'],
  ['p + (a + b).size', '`.size`'],
  ['p + now // FIFO', 'a comment or a division'],
  ['p = 1 ? 0 : now', '`==`'],
  ['1'.repeat(501), 'at most 500'],
])('refuses %s by name', (text, problem) => {
  expect(parseLine(text)).toEqual({ problem: expect.stringContaining(problem) });
});

test('returns a formula or a problem for any text', async () => {
  const unit = fc.constantFrom(
    ...'()[]+-*/?:,.<>=$@#"~ 01eLd'.split(''),
    'now',
    '(long)',
    'int',
    '->',
    '.to_i',
    'new ',
  );
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 14 }), (text) => {
      const result = parseLine(text);
      expect(result.problem ?? result.term).toBeTruthy();
    }),
    { numRuns: 5000, examples: [['a.'.repeat(249) + '('], ['a '.repeat(250)]] },
  );
});
