import { code } from '#lib/words.ts';
import { Button } from '#ui/controls/index.ts';
import { useMemo, useRef, useState, type ReactNode } from 'react';
import type { Formula } from '../formula/formula.ts';
import { parseFormula } from '../formula/parse.ts';
import { OWN_TAB } from '../link.ts';
import { ScoreCard, type Status } from '../ScoreCard.tsx';
import type { Ordering } from '../search/ordering.ts';
import { TextActions } from '../TextActions.tsx';
import { useFormulaText } from '../use-formula-text.ts';
import { usePictures } from '../use-pictures.ts';
import { stageSample } from './check.ts';
import { EXAMPLES } from './examples.ts';
import { Coverage, Remedy } from './Findings.tsx';
import { OrderFields } from './OrderFields.tsx';
import './own.css';
import { namePair } from './reproduce.ts';
import { findLinkProblem, readQuestion, writeQuestion, type Question } from './saved-text.ts';
import { fitOrdering, MAX_VARIABLES } from './settings.ts';
import { useAnswer, type Checked } from './use-answer.ts';

const [OPENING] = EXAMPLES;
/** Gives the stage its size until there is an answer to draw. It is not shown. */
const PLACEHOLDER = stageSample(parseFormula(OPENING.text) as Formula, OPENING.ordering);

function describeGoal({ variables, keys, isHighestFirst }: Ordering): string {
  const parts = keys.map(({ name, isDescending }) => {
    const isWhole = variables.some((variable) => variable.name === name && variable.kind === 'whole');
    return `${(isWhole ? ['lowest', 'highest'] : ['earliest', 'latest'])[Number(isDescending)]} ${code(name)}`;
  });
  return `Sort by ${parts.join(', then ')}.${isHighestFirst ? ' The highest score goes first.' : ''}`;
}

function describeStatus(checked: Checked | undefined): Status {
  if (!checked) return { result: 'invalid', text: 'Checking…', isQuiet: true };
  const { answer, ordering } = checked;
  const { result } = answer;
  if (result === 'invalid') return { result, text: answer.problem, isQuiet: answer.isUnfinished };
  if (result === 'solved')
    return {
      result,
      heading: 'None found.',
      text: 'The search found no two jobs in the wrong order, but it can miss a rare fault.',
    };
  const [first, second] = namePair(ordering).map(code);
  const [a, b] = answer.picture.set;
  const fault = a!.score === b!.score ? `ties with ${second}, and loses by name` : `should run before ${second}`;
  return { result, heading: 'Wrong order.', text: `${first} ${fault}. ${answer.cause.text}` };
}

/** The last tab, which searches the reader's own formula for two jobs in the wrong order. */
export default function OwnPanel({ linked }: { readonly linked: string | undefined }): ReactNode {
  const linkProblem = linked === undefined ? undefined : findLinkProblem(linked);
  const saved = useFormulaText(OWN_TAB, writeQuestion(OPENING), linkProblem ? undefined : linked);
  const question = useMemo(() => readQuestion(saved.text), [saved.text]);
  const { text, ordering: settings } = question ?? OPENING;
  const formula = useMemo(() => parseFormula(text), [text]);
  // Half-typed text keeps the last variables and the last picture.
  const [names, setNames] = useState<readonly string[]>(() => settings.variables.map(({ name }) => name));
  if ('names' in formula && formula.names !== names) setNames(formula.names);
  const ordering = useMemo(() => fitOrdering(settings, names), [settings, names]);
  const checked = useAnswer(formula, ordering);
  const answer = checked?.answer;
  const [picture, setPicture] = useState(PLACEHOLDER);
  if (answer && 'picture' in answer && answer.picture !== picture) setPicture(answer.picture);
  const { playback } = usePictures(useMemo(() => ({ fault: undefined, pictures: [picture] }), [picture]));
  const findings = useRef<HTMLDivElement>(null);

  /** Replaces the formula, and keeps the reader's own as an earlier version. */
  function replace(title: string, next: Question): void {
    const source = writeQuestion(next);
    const isOwn = saved.source === 'draft' && !EXAMPLES.some((example) => writeQuestion(example) === saved.text);
    const { store } = saved.draft;
    if (isOwn) store.add(title, { ...store.starter, source }, 'Replaced the formula.');
    else saved.edit(source);
    // On a phone, the examples are far below the picture.
    document.querySelector('.score-card > figcaption')!.scrollIntoView({ block: 'nearest' });
  }

  function applySuggestion(packing: string): void {
    replace('Suggested formula', { text: packing, ordering });
    // The button that has the focus is about to disappear.
    findings.current!.focus({ preventScroll: true });
  }

  return (
    <>
      <div className="score-story own-story" data-blank={picture === PLACEHOLDER || undefined}>
        <h2>Check your own</h2>{' '}
        <p>Type the formula of your queue or leaderboard, with any variable names. Then set the order and ranges.</p>
        {linkProblem && (
          <div role="alert">This link can’t be opened, because {linkProblem}. Your own formulas are unchanged.</div>
        )}
        {!question && <div role="alert">Your saved settings are damaged, so this is an example instead.</div>}
      </div>
      <ScoreCard
        goal={describeGoal(ordering)}
        playback={playback}
        step={0}
        text={text}
        // Saving the fitted ordering here would turn each half-typed name into a key.
        onChange={(typed) => saved.edit(writeQuestion({ text: typed, ordering: settings }))}
        variables={ordering.variables.slice(0, MAX_VARIABLES).map(({ name }) => name)}
        status={describeStatus(checked)}
        isPending={checked?.formula !== formula || checked.ordering !== ordering}
      >
        <div ref={findings} className="own-findings" tabIndex={-1}>
          {answer?.result === 'solved' && <Coverage ordering={checked!.ordering} tried={answer.tried} />}
          {answer?.result === 'failed' && <Remedy {...answer} ordering={checked!.ordering} onUse={applySuggestion} />}
        </div>
      </ScoreCard>
      <div className="score-notes">
        <fieldset className="own-fields">
          <legend>Examples</legend>
          <span className="score-actions">
            {EXAMPLES.map((example) => (
              <Button key={example.title} onClick={() => replace(example.title, example)}>
                {example.title}
              </Button>
            ))}
          </span>
        </fieldset>
        <OrderFields
          value={ordering}
          onChange={(changed) => saved.edit(writeQuestion({ text, ordering: fitOrdering(changed, names) }))}
        />
        <p>
          Each job is scored on its own, so this can’t check a formula that depends on earlier jobs, as level 7’s does.
        </p>
        <TextActions {...saved} textProblem={findLinkProblem(saved.text)} />
      </div>
    </>
  );
}
