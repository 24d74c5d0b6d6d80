import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import { useHydrated } from '#ui/use-page.ts';
import { useState, type ReactNode, type SyntheticEvent } from 'react';
import './counter-toggle.css';
import { CounterSwitch } from './CounterSwitch.tsx';
import { Drawing, HEIGHT } from './Drawing.tsx';
import {
  counterToggle,
  MAX_NAME_LENGTH,
  problemWithName,
  type CounterToggleActions,
  type CounterToggleState,
} from './scenario.ts';
import { SimpleCard } from './simple-forms.ts';

type Props = PartProps<CounterToggleState, CounterToggleActions>;

const PROMPT = 'Turn the `INCR` counter on.';

function Options({ frame: { state }, act }: Props): ReactNode {
  const isHydrated = useHydrated();
  const [name, setName] = useState('');

  function addJob(event: SyntheticEvent): void {
    event.preventDefault();
    // A phone's keyboard adds a space, which would make a new member that looks like an existing one.
    const trimmed = name.trim();
    if (!problemWithName(state, trimmed)) setName('');
    act('add', trimmed);
  }

  return (
    <form className="add-job" onSubmit={addJob}>
      <input
        aria-label="Job name"
        placeholder="Job name"
        autoCapitalize="none"
        maxLength={MAX_NAME_LENGTH}
        value={name}
        disabled={!isHydrated}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      <Button type="submit">Add job</Button>
    </form>
  );
}

export default defineFigure(counterToggle, {
  title: 'Jobs with the same priority',
  description:
    'Arrows lead from the order in which jobs were added to their positions in the line for the worker. Without the counter, all the jobs stand at the same height and are sorted by name, so the arrows cross. With it, each job is stamped with an arrival number that raises its score a little, and the arrows are straight.',
  prompt: PROMPT,
  followUp: ({ state }) => state.counter === 'off' && PROMPT,
  keyCommands: ['INCR', 'ZADD'],
  hasPlayer: true,
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  SimpleCard,
  Actions: CounterSwitch,
  Options,
});
