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
  function Figure({ id = scenario.id, ...props }: FigureProps): ReactNode {
    const Card = props.simple === undefined ? FigureCard : definition.SimpleCard;
    if (!Card) throw new Error(`${scenario.id} has no simple form`);
    return (
      <FigureBoundary figure={scenario.id} id={id}>
        <Card {...props} id={id} scenario={scenario} definition={definition} />
      </FigureBoundary>
    );
  }
  return Object.assign(Figure, { scenario, definition });
}
