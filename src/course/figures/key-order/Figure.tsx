import { Button, Select } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { EXPECTED, keyOrder, type KeyOrderActions, type KeyOrderState } from './scenario.ts';

function Options({ frame, act }: PartProps<KeyOrderState, KeyOrderActions>): ReactNode {
  const { given } = frame.state;
  return given.map((name, index) => (
    <Select<string>
      key={EXPECTED[index]}
      label={`KEYS[${index + 1}] should be ${EXPECTED[index]}`}
      options={given.toSorted()}
      labels={Object.fromEntries(given.map((key) => [key, key === 'alert' ? 'job hash' : key]))}
      value={name}
      onChange={(other) => act('swap', given.findIndex((key) => key === other) + 1, index + 1)}
    />
  ));
}

export default defineFigure(keyOrder, {
  title: 'A script reads its keys by position',
  description:
    'The first five keys that a client sends to `promote-9`, as pieces beside the sockets that the script expects them to fit, and where the job `alert` ends up.',
  prompt: 'Run the script, and watch `alert`.',
  hasPlayer: true,
  height: 378,
  Drawing,
  Actions: ({ act }) => (
    <Button main onClick={() => act('run')}>
      Run the script
    </Button>
  ),
  Options,
});
