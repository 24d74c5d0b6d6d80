import { Button } from '#ui/controls/index.ts';
import { useMemo, useRef, useState, type ReactNode } from 'react';
import { parseLine, type Line } from '../formula/line.ts';
import { OWN_TAB } from '../link.ts';
import { ScoreCard, versionTitle, type FormulaEdit, type Status } from '../ScoreCard.tsx';
import { TextActions } from '../TextActions.tsx';
import { useFormulaText } from '../use-formula-text.ts';
import { usePictures } from '../use-pictures.ts';
import { stageSample } from './check.ts';
import { EditHistory } from './edit-history.ts';
import { EXAMPLES, type Example } from './examples.ts';
import { Coverage, DueTimeWarning, Remedy } from './Findings.tsx';
import { ConstantField } from './InputFields.tsx';
import { writeLinkText } from './link-text.ts';
import './own.css';
import {
  askQuestion,
  chooseInput,
  chooseOrder,
  listLostGuesses,
  MAX_VARIABLES,
  NO_SETTINGS,
  type Settings,
} from './question.ts';
import { QuestionEditor } from './QuestionEditor.tsx';
import { ORDER, QuestionSentence } from './QuestionSentence.tsx';
import { toSearch } from './rescale.ts';
import { findLinkProblem, readSaved, salvageFormula, writeSaved, type Saved } from './saved-text.ts';
import { useAnswer } from './use-answer.ts';
import { describeAnswer } from './verdict.ts';

const toSaved = ({ title, text }: Example): Saved => ({ text, settings: NO_SETTINGS, example: title });

const OPENING = toSaved(EXAMPLES[0]);
const OPENING_LINE = parseLine(OPENING.text) as Line;
/** Gives the stage its size until there is an answer to draw. It is not shown. */
const PLACEHOLDER = stageSample(toSearch(OPENING_LINE, askQuestion(OPENING_LINE, NO_SETTINGS)));
const CHECKING: Status = { result: 'invalid', text: 'Checking…', isQuiet: true };

/** The last tab, which searches the reader's own formula for two jobs in the wrong order. */
export default function OwnPanel({ linked }: { readonly linked: string | undefined }): ReactNode {
  const linkProblem = linked === undefined ? undefined : findLinkProblem(linked);
  const stored = useFormulaText(OWN_TAB, writeSaved(OPENING), linkProblem ? undefined : linked);
  const saved = useMemo(() => readSaved(stored.text), [stored.text]);
  const salvaged = useMemo(() => saved ?? salvageFormula(stored.text), [saved, stored.text]);
  const linkText = useMemo(() => (saved ? writeLinkText(saved) : stored.text), [saved, stored.text]);
  const { text, settings, example, units } = salvaged ?? OPENING;
  const line = useMemo(() => parseLine(text), [text]);
  // Half-typed text keeps the last question and the last picture.
  const [formula, setFormula] = useState<Line>(OPENING_LINE);
  if ('term' in line && line !== formula) setFormula(line);
  const question = useMemo(
    () => askQuestion(formula, settings, EXAMPLES.find(({ title }) => title === example)?.guesses, units),
    [formula, settings, example, units],
  );
  const checked = useAnswer(line, question);
  const answer = checked?.answer;
  const status = checked ? describeAnswer(checked.answer, checked.question) : CHECKING;
  const [picture, setPicture] = useState(PLACEHOLDER);
  if (answer && 'picture' in answer && answer.picture !== picture) setPicture(answer.picture);
  const isUncertain = status.isWarning === true || status.result === 'invalid';
  const { playback } = usePictures(
    useMemo(() => ({ fault: undefined, pictures: [{ ...picture, isUncertain }] }), [picture, isUncertain]),
  );
  const [editHistory] = useState(() => new EditHistory());
  const findings = useRef<HTMLDivElement>(null);
  const [editing, setEditing] = useState<{ part: string; link: HTMLElement }>();
  const part = editing?.part;
  if (part !== undefined && part !== ORDER && !question.inputs.some(({ name }) => name === part)) setEditing(undefined);
  const isPending = checked?.formula !== line || checked.question !== question;

  /**
   * Saves an edit, unless it couldn't be read back. A damaged text is kept as an earlier version.
   * @param version starts a version with this title, so that the reader's own formula is kept too
   */
  function save(next: Saved, version?: string): void {
    const source = writeSaved(next);
    if (!readSaved(source)) return;
    const { store } = stored.draft;
    const isUnchanged = saved && !settings.order && settings.choices.length === 0;
    const isExample = isUnchanged && EXAMPLES.some((one) => one.title === example && one.text === text);
    if (version && !isExample) stored.replace(source, version);
    else if (saved) stored.edit(source);
    else store.add('Repaired', { ...store.starter, source }, 'Saved your edit.');
  }

  function edit(change: FormulaEdit): void {
    const isKept = (change.isWhole && text.trim() !== '') || change.needsVersion;
    save(editHistory.follow(salvaged ?? OPENING, change), isKept ? versionTitle(change.text) : undefined);
  }

  const changeSettings = (changed: Settings): void => save({ text, settings: changed, example, units });

  function closeEditor(): void {
    // Editing can remove the link that opened the editor.
    const opener = editing!.link.isConnected ? editing!.link : document.querySelector<HTMLElement>('.own-question a');
    opener?.focus({ preventScroll: true });
    setEditing(undefined);
  }

  /** Replaces the formula, and keeps the reader's own as an earlier version. */
  function replace(title: string, next: Saved): void {
    save(next, title);
    setEditing(undefined);
    // On a phone, the examples are far below the picture.
    document.querySelector('.score-card > figcaption')!.scrollIntoView({ block: 'nearest' });
  }

  function applySuggestion(packing: string): void {
    // The suggestion fits the units and ranges that were searched, including an example's.
    const lost = listLostGuesses(settings, question, parseLine(packing) as Line);
    replace('Suggested formula', { text: packing, settings, example, units: lost.length > 0 ? lost : undefined });
    // The button that has the focus is about to disappear.
    findings.current!.focus({ preventScroll: true });
  }

  /** Applies a finding's advice, whose button has the focus and is about to disappear. */
  function applySettings(changed: Settings): void {
    changeSettings(changed);
    findings.current!.focus({ preventScroll: true });
  }

  return (
    <>
      <div className="score-story own-story" data-blank={picture === PLACEHOLDER || undefined}>
        <h2>Check your own</h2> <p>Paste the line that computes your score. Then correct any guess in the question.</p>
        {linkProblem && (
          <div role="alert">This link can’t be opened, because {linkProblem}. Your own formulas are unchanged.</div>
        )}
        {!saved && (
          <div role="alert">
            {salvaged
              ? 'Your formula is unchanged, but its saved settings are damaged, so the question is a guess again.'
              : 'Your saved formula is damaged, so this is an example instead.'}
          </div>
        )}
      </div>
      <ScoreCard
        goal={
          <QuestionSentence
            question={question}
            editing={part}
            onEdit={(next, link) => setEditing(link === editing?.link ? undefined : { part: next, link })}
          />
        }
        overlay={
          part !== undefined && (
            <QuestionEditor
              key={part}
              {...{ part, question, settings }}
              onChange={changeSettings}
              onClose={closeEditor}
            />
          )
        }
        playback={playback}
        step={0}
        text={text}
        onChange={edit}
        onUndo={stored.undo}
        variables={question.inputs.slice(0, MAX_VARIABLES).map(({ name }) => name)}
        status={status}
        isPending={isPending}
        fields={question.inputs
          .filter(({ kind }) => kind === 'constant')
          .map((input) => (
            <ConstantField
              key={input.name}
              input={input}
              onChange={(change) => changeSettings(chooseInput(settings, input, change))}
            />
          ))}
      >
        <div ref={findings} className="own-findings" tabIndex={-1}>
          {answer?.result !== 'invalid' && answer?.dueTime && <DueTimeWarning name={answer.dueTime} />}
          {answer?.result === 'solved' && !answer.doubt?.heading && <Coverage {...answer} />}
          {answer?.result === 'failed' && (
            <Remedy
              failure={answer}
              text={text}
              question={checked!.question}
              onChoose={(order) => applySettings(chooseOrder(settings, question, order))}
              onMakeConstant={(input) => applySettings(chooseInput(settings, input, { kind: 'constant' }))}
              onUse={applySuggestion}
            />
          )}
        </div>
      </ScoreCard>
      <div className="score-notes">
        <fieldset className="own-fields">
          <legend>Examples</legend>
          <span className="score-actions">
            {EXAMPLES.map((one) => (
              <Button key={one.title} onClick={() => replace(one.title, toSaved(one))}>
                {one.title}
              </Button>
            ))}
          </span>
        </fieldset>
        <p>
          The line can be JavaScript, Python, Go, Java, Lua, PHP or Ruby, and it is never run. Each job is scored on its
          own, so this can’t check a formula that depends on earlier jobs, as level 7’s does.
        </p>
        <TextActions {...stored} linkText={linkText} textProblem={findLinkProblem(linkText)} />
      </div>
    </>
  );
}
