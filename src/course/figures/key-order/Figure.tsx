import { Button, Select } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { labelOf } from './Position.tsx';
import { EXPECTED, keyOrder, type KeyOrderActions, type KeyOrderState } from './scenario.ts';

function Options({ frame, act }: PartProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { given } = frame.state;
  return given.map((name, index) => (
    <Select<string>
      key={EXPECTED[index]}
      label={`KEYS[${index + 1}] should be ${EXPECTED[index]}`}
      options={given.toSorted()}
      labels={Object.fromEntries(given.map((key) => [key, labelOf(key)]))}
      value={name}
      onChange={(other) => act('swap', given.findIndex((key) => key === other) + 1, index + 1)}
    />
  ));
}

export default defineFigure(keyOrder, {
  title: 'A script reads its keys by position',
  description:
    'The keys that a client sends to `promote-9` stand on sockets for the keys that the script expects. The script carries the job `alert` from the first position to the fifth, and loses it if a key on the way has the wrong type.',
  prompt: 'Run the script, and watch `alert`.',
  hasPlayer: true,
  scenery: 'timeline',
  height: 380,
  Drawing,
  Actions: ({ act }) => (
    <Button main onClick={() => act('run')}>
      Run the script
    </Button>
  ),
  Options,
});
