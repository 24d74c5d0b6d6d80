import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { JobRoute } from './JobRoute.tsx';
import { KeySlots } from './KeySlots.tsx';
import { keyOrder } from './scenario.ts';

export default defineFigure(keyOrder, {
  title: 'A script reads its keys by position',
  description:
    'The nine keys that a client passes to `promote-9`, what the script expects, and where the job `alert` ends up.',
  prompt: 'Run the script with the keys in this order.',
  height: { wide: 344, narrow: 494 },
  Drawing: (props) => (
    <>
      <KeySlots {...props} />
      <JobRoute {...props} />
    </>
  ),
  Actions: ({ act }) => (
    <Button main onClick={() => act('run')}>
      Run the script
    </Button>
  ),
});
