import { commandAction, encodeSession } from '#engine/replay/index.ts';
import { withBase } from '#lib/base-path.ts';
import { code, list, quantity } from '#lib/words.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button } from '#ui/controls/index.ts';
import { ToPlayground } from '#ui/controls/ToPlayground.tsx';
import { Prose } from '#ui/Prose.tsx';
import type { ReactNode, SyntheticEvent } from 'react';
import { isEnqueueTime, isTime, variableOf, type Ordering, type Variable } from '../search/ordering.ts';
import type { Failure } from './check.ts';
import { writeBound, writeGap } from './field-text.ts';

function describeRange(variable: Variable): string {
  const gap = writeGap(variable);
  const range = `from ${writeBound(variable, variable.min)} to ${writeBound(variable, variable.max)}`;
  return `${code(variable.name)} ${range}${gap && ` (at most ${gap} apart)`}`;
}

/** States what the search takes for granted about a counter. */
function Assumptions({ variables }: Ordering): ReactNode {
  const counter = variables.find(({ kind }) => kind === 'counter');
  if (!counter) return null;
  const time = variables.find(isEnqueueTime);
  const agreement = time ? `, and that a job with a larger one never has an earlier ${code(time.name)}` : '';
  return (
    <p>
      <Prose
        text={`The search assumes that ${code(counter.name)} never restarts${agreement}. Otherwise, set its kind to “Whole number”.`}
      />
    </p>
  );
}

/** Says what a search that found nothing has covered, and which ties remain. */
export function Coverage({ ordering, tried }: { readonly ordering: Ordering; readonly tried: number }): ReactNode {
  const keys = ordering.keys.map(({ name }) => variableOf(ordering, name));
  const shared = keys.map((key) => (isTime(key) && key === keys.at(-1) ? 'timestamp' : code(key.name)));
  return (
    <>
      <p>
        <Prose
          text={`The search made ${quantity(tried, 'comparison')}, with ${list(ordering.variables.map(describeRange))}.`}
        />{' '}
        It tried the ends of each range, powers of two and ten, the formula’s constants and jumps, and random values,
        all of them whole numbers.
      </p>
      <Assumptions {...ordering} />
      {!keys.some(({ kind }) => kind === 'counter') && (
        <p>
          <Prose text={`Jobs with the same ${list(shared)} can still tie, and then they sort by name.`} />
        </p>
      )}
    </>
  );
}

/** Goes to the settings without changing the URL's fragment, which names the tab. */
function focusOrder(event: SyntheticEvent): void {
  event.preventDefault();
  document.querySelector<HTMLElement>('#wanted-order')!.focus();
}

/** Offers a fix for a wrong pair, and the commands that reproduce it. */
export function Remedy({
  suggestion,
  bits,
  commands,
  isDueTime,
  ordering,
  onUse,
}: Failure & { readonly ordering: Ordering; readonly onUse: (text: string) => void }): ReactNode {
  const script = commands.map((words) => `${words.join(' ')}\n`).join('');
  return (
    <>
      <p>
        Is the sort order in the heading the one you want? If not,{' '}
        <a href="#wanted-order" onClick={focusOrder}>
          change it
        </a>
        .
      </p>
      {isDueTime ? (
        <p>
          This formula seems to add a delay to a time. To sort by due time, replace that sum with one variable, such as{' '}
          <code>dueAt</code>.
        </p>
      ) : suggestion ? (
        <div className="score-actions">
          <p>
            <code>{suggestion}</code> fits these ranges, and passed the same search. Don’t use it if your score is a due
            time or relies on ageing. Old and new scores don’t sort together, so use a new key. Let the workers finish a
            queue’s old key, or rebuild a leaderboard from your own records.
          </p>
          <Button onClick={() => onUse(suggestion)}>Use this formula</Button>
        </div>
      ) : (
        <p>
          A plain packing of these ranges needs {bits} bits, and a score has 53. Narrow a range or a gap, or{' '}
          <a href={withBase('/r4-03/#in-the-score-or-in-the-member')}>order by a zero-padded prefix in the member</a>.
        </p>
      )}
      {suggestion && <Assumptions {...ordering} />}
      <p>
        To reproduce it, paste this into <code>redis-cli</code>. The last line removes the two jobs again.
      </p>
      <pre>{script}</pre>
      <div className="score-actions">
        <CopyText what="commands" text={() => script} />
        <ToPlayground session={() => encodeSession(commands.slice(0, -1).map(commandAction))} />
      </div>
    </>
  );
}
