import { Button, Choice, NumberField, Select } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { nextQuestion, QUESTION_IDS, questionOf, type QuestionId } from './questions.ts';
import { scoreOrMember, type AskedActions, type AskedState } from './scenario.ts';

function Options({ frame: { state }, act }: PartProps<AskedState, AskedActions>): ReactNode {
  const labels = Object.fromEntries(QUESTION_IDS.map((id) => [id, questionOf(id === state.id ? state : { id }).text]));
  const [from, to] = questionOf(state).users ?? [];
  const [limits] = scoreOrMember.actions.range.params;
  return (
    <>
      <Select
        label="Find"
        options={QUESTION_IDS}
        labels={labels as Record<QuestionId, string>}
        value={state.id}
        onChange={(id) => act('all', id)}
      />
      <Choice
        label="Compare with"
        options={scoreOrMember.actions.compare.params[0].labels}
        value={state.compared}
        onChange={(packing) => act('compare', packing)}
      />
      {from !== undefined && to !== undefined && (
        <>
          <NumberField label="First user" {...limits} value={from} onChange={(user) => act('range', user, to)} />
          <NumberField label="Last user" {...limits} value={to} onChange={(user) => act('range', from, user)} />
        </>
      )}
    </>
  );
}

export default defineFigure(scoreOrMember, {
  title: 'Where to put user and time',
  description:
    'Six events in a sorted set with user and time in the score, above a set that has both in the member, or one in each. A query reads one continuous range, so the order of a set decides what it can find. As text, user 100 sorts before user 9, and the range from 9 to 99 points backwards.',
  prompt: 'Will the query work with both fields in the member?',
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  Actions: ({ frame: { state }, act }) => (
    <Button main onClick={() => (state.compared ? act('all', nextQuestion(state.id)) : act('compare', 'member'))}>
      Try the next case
    </Button>
  ),
  Options,
});
