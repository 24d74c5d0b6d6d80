import { Button, Select } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { nextQuestion, QUESTION_IDS, questionOf, type QuestionId } from './questions.ts';
import { scoreOrMember } from './scenario.ts';

export default defineFigure(scoreOrMember, {
  title: 'Where to put user and time',
  description:
    'The same six events in three sorted sets, with user and time in the score, in the member, or one in each. A query reads one continuous range, so the order of a set decides what it can find. As text, user 100 sorts before user 9.',
  prompt: 'Try the next query, or drag an end of the range.',
  height: HEIGHT,
  Drawing,
  Actions: ({ frame, act }) => (
    <Button main onClick={() => act('all', nextQuestion(frame.state.id))}>
      Next query
    </Button>
  ),
  Options: ({ frame: { state }, act }) => (
    <Select
      label="Find"
      options={QUESTION_IDS}
      labels={
        Object.fromEntries(QUESTION_IDS.map((id) => [id, questionOf(id === state.id ? state : { id }).text])) as Record<
          QuestionId,
          string
        >
      }
      value={state.id}
      onChange={(id) => act('all', id)}
    />
  ),
});
