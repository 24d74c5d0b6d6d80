import { commandAction, encodeSession } from '#engine/replay/index.ts';
import { withBase } from '#lib/base-path.ts';
import { code, list, quantity } from '#lib/words.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button } from '#ui/controls/index.ts';
import { ToPlayground } from '#ui/controls/ToPlayground.tsx';
import { Prose } from '#ui/Prose.tsx';
import { useState, type ReactNode } from 'react';
import { isEnqueueTime, isTime, variableOf, type Ordering } from '../search/ordering.ts';
import type { Failure, Pass } from './check.ts';
import type { Order } from './infer-order.ts';
import type { Input } from './inputs.ts';
import type { Question } from './question.ts';

interface RemedyProps {
  readonly failure: Failure;
  /** The formula that failed. */
  readonly text: string;
  readonly question: Question;
  readonly onChoose: (order: Order) => void;
  readonly onUse: (text: string) => void;
  readonly onMakeConstant: (input: Input) => void;
}

const paragraph = (text: string): ReactNode => (
  <p>
    <Prose text={text} />
  </p>
);

/** States what the search takes for granted about a counter. */
function Assumptions({ variables }: Ordering): ReactNode {
  const counter = variables.find(({ kind }) => kind === 'counter');
  if (!counter) return null;
  const time = variables.find(isEnqueueTime);
  const agreement = time ? `, and that a job with a larger one never has an earlier ${code(time.name)}` : '';
  return paragraph(
    `The search assumes that ${code(counter.name)} never restarts${agreement}. Otherwise, set its kind to “Whole number”.`,
  );
}

/** Warns about a due time or a delay that shares its score with a priority, because the search only checks the order. */
export function DueTimeWarning({ name }: { readonly name: string }): ReactNode {
  return (
    <p>
      If <code>{name}</code> is meant to make jobs wait,{' '}
      <a href={withBase('/r4-03/#a-due-time-and-a-priority-need-two-sets')}>you need two sets</a>, because one score
      can’t both stop them from running early and order the due jobs by priority.
    </p>
  );
}

/** Says what a search that found nothing has covered, and which ties remain. */
export function Coverage({ ordering, tried }: Pass): ReactNode {
  const keys = ordering.keys.map(({ name }) => variableOf(ordering, name));
  const shared = keys.map((key) => (isTime(key) && key === keys.at(-1) ? 'timestamp' : code(key.name)));
  return (
    <>
      <p>
        The search made {quantity(tried, 'comparison')}, with the ends of each range, powers of two and ten, the
        formula’s constants and jumps, and random whole numbers. It can miss a rare fault, and it doesn’t detect integer
        overflow.
      </p>
      <Assumptions {...ordering} />
      {!keys.some(({ kind }) => kind === 'counter') &&
        paragraph(`Jobs with the same ${list(shared)} can still tie, and then they sort by name.`)}
    </>
  );
}

function describeOrder({ keys }: Order): string {
  const parts = keys.map(({ name, isDescending }) => `${code(name)} ${isDescending ? 'descending' : 'ascending'}`);
  return parts.join(', then ');
}

const askToConfirm = (question: Question): string =>
  `confirm that you take the ${question.isHighestFirst ? 'highest' : 'lowest'} score first, and that you want to sort by ${describeOrder(question)}.`;

/** Offers the order that the formula seems to be written for, if another was chosen. It changes no code. */
function OtherOrder({ question, onChoose }: RemedyProps): ReactNode {
  const { inferred } = question;
  // Keep the end that the reader pops, and reverse the keys if necessary.
  const isFlipped = inferred.isHighestFirst !== question.isHighestFirst;
  const keys = inferred.keys.map(({ name, isDescending }) => ({ name, isDescending: isDescending !== isFlipped }));
  const order = { keys, isHighestFirst: question.isHighestFirst };
  if (keys.length === 0 || describeOrder(question).startsWith(describeOrder(order))) return null;
  return (
    <div className="score-actions">
      {paragraph(
        `Judging by its weights and signs, the formula sorts by ${describeOrder(order)}. Is that what you want?`,
      )}
      <Button onClick={() => onChoose(order)}>Check that order</Button>
    </div>
  );
}

function Suggestion({ failure: { fix, ordering }, question, onChoose, onUse }: RemedyProps): ReactNode {
  switch (fix.kind) {
    case 'due-time':
      return paragraph(
        'This formula seems to add a delay to a time. To sort by due time, replace that sum with one variable, such as `dueAt`.',
      );
    case 'conditions':
      return paragraph(
        `Your formula only uses ${list(fix.names.map(code))} in a condition. A suggested formula would do arithmetic with ${fix.names.length > 1 ? 'them' : 'it'} instead, which can change the order or give \`NaN\`, so none is offered.`,
      );
    case 'too-fine':
      return paragraph(
        `To get a suggested formula, replace ${list(fix.names.map(code))} with a variable that holds whole milliseconds, or with a counter.`,
      );
    case 'not-keys':
      return paragraph(
        `A suggested formula only uses the sort keys, so it would drop ${list(fix.names.map(code))}. None is offered.`,
      );
    case 'unconfirmed':
      return (
        <div className="score-actions">
          {paragraph(`To get a suggested formula, ${askToConfirm(question)}`)}
          <Button onClick={() => onChoose(question)}>Confirm the order</Button>
        </div>
      );
    case 'too-wide':
      return (
        <p>
          A plain packing of these ranges needs {fix.bits} bits, and a score has 53. Narrow a range or a gap, or{' '}
          <a href={withBase('/field-notes/rounded-scores/')}>order by a zero-padded prefix in the member</a>.
        </p>
      );
    case 'formula':
      return (
        <>
          <div className="score-actions">
            <p>
              <code>{fix.text}</code> passed the same search, but only for the ranges and units in the question. Don’t
              use it if your score is a due time or relies on ageing.
            </p>
            <Button onClick={() => onUse(fix.text)}>Use this formula</Button>
          </div>
          {paragraph(
            'Old and new scores don’t sort together, so use a new key. Let the workers empty a queue’s old key, and until then `ZREM` a job from it whenever you cancel or reschedule. Rebuild a leaderboard from your own records.',
          )}
          <Assumptions {...ordering} />
        </>
      );
  }
}

/** Offers a fix for a wrong pair, and the commands that reproduce it. */
export function Remedy(props: RemedyProps): ReactNode {
  const { failure, text, question, onChoose, onMakeConstant } = props;
  const { commands, ageing, fix, fixedTime } = failure;
  const [strictText, setStrictText] = useState<string>();
  const mayBeAgeing = ageing && strictText !== text && (fix.kind === 'formula' || fix.kind === 'unconfirmed');
  const script = commands.map((words) => `${words.join(' ')}\n`).join('');
  return (
    <>
      {fixedTime && (
        <div className="score-actions">
          <Button onClick={() => onMakeConstant(fixedTime)}>Make it a constant</Button>
          {paragraph(`If ${code(fixedTime.name)} does differ between jobs, the order is wrong. ${failure.cause.text}`)}
        </div>
      )}
      <OtherOrder {...props} />
      {mayBeAgeing ? (
        <div className="score-actions">
          <p>
            If you want <a href={withBase('/production/starvation/#ageing-and-separate-queues')}>ageing</a>, keep your
            formula, because strict priority can starve jobs. Otherwise, <Prose text={askToConfirm(question)} />
          </p>
          <Button
            onClick={() => {
              setStrictText(text);
              onChoose(question);
            }}
          >
            I want strict priority
          </Button>
        </div>
      ) : (
        <Suggestion {...props} />
      )}
      <p>
        To reproduce {ageing ? 'this' : 'the wrong'} order, paste this into <code>redis-cli</code>. The last line
        removes the two jobs again.
      </p>
      <pre>{script}</pre>
      <div className="score-actions">
        <CopyText what="commands" text={() => script} />
        <ToPlayground session={() => encodeSession(commands.slice(0, -1).map(commandAction))} />
      </div>
    </>
  );
}
