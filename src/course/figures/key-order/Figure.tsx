import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { JobRoute } from './JobRoute.tsx';
import { KeyWires } from './KeyWires.tsx';
import { HEIGHT } from './layout.ts';
import { keyOrder } from './scenario.ts';

export default defineFigure(keyOrder, {
  title: 'A script reads its keys by position',
  description:
    'The nine keys that a client sends to `promote-9` and the nine that it expects, paired by position and marked where they differ, and where the job `alert` ends up.',
  prompt: 'Run the script. Then tap two keys to swap them.',
  hasPlayer: true,
  height: HEIGHT,
  Drawing: (props) => (
    <>
      <KeyWires {...props} />
      <JobRoute {...props} />
    </>
  ),
  Actions: ({ act }) => (
    <Button main onClick={() => act('run')}>
      Run the script
    </Button>
  ),
});
