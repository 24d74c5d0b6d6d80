import { withBase } from '#lib/base-path.ts';
import { replaceLogins } from '#lib/url-login.ts';
import { code } from '#lib/words.ts';
import { Button } from '#ui/controls/index.ts';
import { Prose } from '#ui/Prose.tsx';
import { Fragment, useRef, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import type { Level } from './levels/levels.ts';
import { TextActions } from './TextActions.tsx';
import type { FormulaText } from './use-formula-text.ts';

interface LevelNotesProps {
  readonly level: Level;
  readonly formula: FormulaText;
  readonly isSolved: boolean;
}

/** A level's variables and hints and, once it is solved, where to read more. */
export function LevelNotes({ level, formula, isSolved }: LevelNotesProps): ReactNode {
  const [shown, setShown] = useState(0);
  const list = useRef<HTMLDivElement>(null);
  const hints = [...level.hints, `One answer is ${code(level.answer)}.`];

  function showHint(): void {
    flushSync(() => setShown(shown + 1));
    list.current!.scrollIntoView({ block: 'nearest' });
  }

  return (
    <div className="score-notes">
      {isSolved && (
        <p className="score-lesson">
          <Prose text={level.inBullMq} /> Read <a href={withBase(level.lesson[1])}>{level.lesson[0]}</a>.
        </p>
      )}
      <dl>
        {Object.entries(level.variables).map(([name, meaning]) => (
          <Fragment key={name}>
            <dt data-variable={name}>{name}</dt>
            <dd>{meaning}</dd>
          </Fragment>
        ))}
      </dl>
      <TextActions {...formula} linkText={replaceLogins(formula.text)}>
        <Button disabled={shown === hints.length} onClick={showHint}>
          Hint
        </Button>
      </TextActions>
      <div ref={list} className="score-hints" role="log" aria-label="Hints">
        {hints.slice(0, shown).map((hint) => (
          <p key={hint}>
            <Prose text={hint} />
          </p>
        ))}
        {shown === level.hints.length && <small>The next hint gives an answer.</small>}
      </div>
    </div>
  );
}
