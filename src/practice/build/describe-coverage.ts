import { quantity } from '#lib/words.ts';
import type { CheckResult } from '#engine/checker/index.ts';

type Scenarios = CheckResult['scenarios'];

/** Says which orders of commands were tried, such as `all 29 orders`. Undefined if none of the scenarios is a race. */
export function describeOrders(scenarios: Scenarios): string | undefined {
  const orders = scenarios.reduce((sum, scenario) => sum + (scenario.orders ?? 0), 0);
  if (orders === 0) return undefined;
  if (scenarios.some(({ isComplete }) => !isComplete))
    return `${quantity(orders, 'order')}, but the search was incomplete`;
  return orders === 1 ? 'the only order' : `all ${quantity(orders, 'order')}`;
}

/** `6 cases, all 29 orders`. */
export function describeCoverage(scenarios: Scenarios): string {
  return [quantity(scenarios.length, 'case'), describeOrders(scenarios)].filter(Boolean).join(', ');
}
