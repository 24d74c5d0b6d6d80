import { useId, type ReactNode } from 'react';
import { quantity } from '#lib/words.ts';
import { Prose } from '#ui/Prose.tsx';
import type { Findings } from './prepare-files.ts';
import './left-out.css';

interface LeftOutProps {
  /** Undefined until the program has been checked. */
  readonly findings: Findings | undefined;
  /** Gives each value a checkbox. */
  readonly choice?: { readonly kept: ReadonlySet<string>; readonly onToggle: (value: string) => void };
}

/** Lists the values that a link to a program replaces, and says what else it leaves out. */
export function LeftOut({ findings, choice }: LeftOutProps): ReactNode {
  const introId = useId();
  const { suspects = [], unlisted = 0, omissions = [] } = findings ?? {};
  const isWhole = findings && suspects.length === 0 && omissions.length === 0;

  return (
    <div className="left-out">
      <p id={introId} aria-live={choice && 'polite'}>
        {isWhole && 'The link includes all of your code, so check it for secrets.'}
        {suspects.length > 0 &&
          `The link replaces these values, which can change the run.${choice ? ' Tick any that you want to keep.' : ''}`}
      </p>
      {suspects.length > 0 && (
        <ul aria-labelledby={introId}>
          {suspects.map(({ value, start, file, line }) => {
            const description = (
              <span>
                <code>{start}</code> in {file}, line&nbsp;{line}
              </span>
            );
            return (
              <li key={value}>
                {choice ? (
                  <label>
                    <input type="checkbox" checked={choice.kept.has(value)} onChange={() => choice.onToggle(value)} />
                    <span className="visually-hidden">Keep </span>
                    {description}
                  </label>
                ) : (
                  description
                )}
              </li>
            );
          })}
        </ul>
      )}
      {findings && !isWhole && (
        <p>
          {unlisted > 0 && `It also replaces ${quantity(unlisted, 'other value')}. `}
          {unlisted > 0 && choice && 'To share every value, download the files instead. '}
          {omissions.map(({ file, what }) => (
            <span key={file}>
              From <code>{file}</code>, the link leaves out <Prose text={what} />.{' '}
            </span>
          ))}
          The rest of your code is included, so check it for other secrets.
        </p>
      )}
    </div>
  );
}
