import type { ActionArgs, Scenario } from '#engine/replay/index.ts';
import type { ReactNode } from 'react';
import { FigureBoundary } from './FigureBoundary.tsx';
import { FigureCard } from './FigureCard.tsx';
import type { FigureComponent, FigureDefinition, FigureProps } from './types.ts';

/** Combines a scenario and its drawing into a component for lessons. */
export function defineFigure<State, Actions extends ActionArgs<Actions>>(
  scenario: Scenario<State, Actions>,
  definition: FigureDefinition<State, Actions>,
): FigureComponent {
  function Figure({ id = scenario.id, opening = '', earlierOpening }: FigureProps): ReactNode {
    return (
      <FigureBoundary figure={scenario.id} id={id}>
        <FigureCard
          id={id}
          opening={opening}
          earlierOpening={earlierOpening}
          scenario={scenario}
          definition={definition}
        />
      </FigureBoundary>
    );
  }
  return Object.assign(Figure, { scenario, definition });
}
