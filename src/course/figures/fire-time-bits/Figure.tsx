import { Button, Choice, NumberField } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { fireTimeBits, type FireTimeActions, type FireTimeState } from './scenario.ts';

type Props = PartProps<FireTimeState, FireTimeActions>;

const { actions } = fireTimeBits;

function Actions({ act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('postpone')}>
        1 ms later
      </Button>
      <Button onClick={() => act('hasten')}>Earlier</Button>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <NumberField
        label="Earlier jobs with this due time"
        {...actions.before.params[0]}
        value={state.before}
        onChange={(value) => act('before', value)}
      />
      <NumberField
        label="Added at, in Unix ms"
        {...actions.timestamp.params[0]}
        value={state.timestamp}
        onChange={(value) => act('timestamp', value)}
      />
      <NumberField
        label="Delay, in ms"
        {...actions.delay.params[0]}
        value={state.delay}
        onChange={(value) => act('delay', value)}
      />
      <Choice
        label="Another job is due 1 ms later"
        options={actions.later.params[0].labels}
        value={state.later}
        onChange={(value) => act('later', value)}
      />
      <Button onClick={() => act('overflow')}>Jump to 2040</Button>
    </>
  );
}

export default defineFigure(fireTimeBits, {
  title: 'From due time to score',
  description:
    'A timeline with a block of 4096 scores for each millisecond. Each job stands above its tie-breaker, which is also stamped on it. The score of `report` is its due time × 4096, plus its tie-breaker.',
  prompt: 'Make `report` due 1 ms later, or drag it.',
  keyCommands: ['ZADD'],
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
