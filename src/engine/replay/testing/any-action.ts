import * as fc from 'fast-check';
import type { OneOf, Whole } from '../domain.ts';
import type { Action, Arg } from '../action.ts';
import type { AnyScenario } from '../scenario.ts';

/** Anything that a reader may do in a scenario: each of its actions, with any arguments of their domains. */
export function anyAction({ actions }: AnyScenario): fc.Arbitrary<Action> {
  const kinds = Object.entries(actions as Record<string, { readonly params: readonly (Whole | OneOf<string>)[] }>);
  return fc.oneof(
    ...kinds.map(([name, { params }]) =>
      fc.record({ name: fc.constant(name), args: fc.tuple(...params.map((domain) => anyArg(domain))) }),
    ),
  );
}

/** Like {@link anyAction}, but most are interrupted at one of their first moments if they have that many. */
export function anyInterruptedAction(scenario: AnyScenario): fc.Arbitrary<Action> {
  const time = fc.constantFrom(undefined, Number.MAX_SAFE_INTEGER);
  const anyPause = fc.option(fc.record({ moment: fc.nat(12), time }), { nil: undefined });
  return fc.tuple(anyAction(scenario), anyPause).map(([action, pause]) => ({ ...action, pause }));
}

/** Any value of a domain; of numbers, those at the ends more often. */
function anyArg(domain: Whole | OneOf<string>): fc.Arbitrary<Arg> {
  return 'words' in domain ? fc.constantFrom(...domain.words) : fc.integer(domain);
}
