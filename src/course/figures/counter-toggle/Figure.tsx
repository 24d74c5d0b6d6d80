import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import { useHydrated } from '#ui/use-page.ts';
import { useState, type ReactNode, type SyntheticEvent } from 'react';
import './counter-toggle.css';
import { Drawing, HEIGHT } from './Drawing.tsx';
import {
  counterToggle,
  MAX_NAME_LENGTH,
  problemWithName,
  type CounterToggleActions,
  type CounterToggleState,
} from './scenario.ts';

function Actions({ frame: { state }, act }: PartProps<CounterToggleState, CounterToggleActions>): ReactNode {
  const isHydrated = useHydrated();
  const [name, setName] = useState('');

  function addJob(event: SyntheticEvent): void {
    event.preventDefault();
    if (!problemWithName(state, name)) setName('');
    act('add', name);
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
    'Wires join the order in which jobs were added to the order in which they run. Without the counter the wires cross, and the first job in is the last out. With it, each score includes a different arrival number and the wires are straight.',
  prompt: 'Turn the counter on.',
  keyCommands: ['INCR', 'ZADD'],
  hasPlayer: true,
  height: HEIGHT,
  Drawing,
  Actions,
});
