import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { nextQuestion } from './questions.ts';
import { scoreOrMember } from './scenario.ts';

export default defineFigure(scoreOrMember, {
  title: 'Where to put user and time',
  description:
    'The same six events in three sorted sets, with user and time in the score, in the member, or one in each. A query reads one continuous range, so the layout decides what it can find.',
  prompt: 'Try the next query.',
  keyCommands: ['ZRANGEBYSCORE', 'ZRANGEBYLEX', 'ZPOPMIN'],
  height: HEIGHT,
  Drawing,
  Actions: ({ frame, act }) => (
    <Button main onClick={() => act('all', nextQuestion(frame.state.id))}>
      Next query
    </Button>
  ),
});
