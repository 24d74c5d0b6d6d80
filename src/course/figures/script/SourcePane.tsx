import { memo, useRef, useState, type CSSProperties, type KeyboardEvent, type ReactNode } from 'react';
import { count } from '#lib/words.ts';
import { LuaCode } from './LuaCode.tsx';
import { foldTo, type SourceLine } from './source-lines.ts';
import { useKeepInView } from './use-keep-in-view.ts';

interface SourcePaneProps {
  readonly file: string;
  readonly lines: readonly SourceLine[];
  /** The line that is about to run; undefined once the script has ended. */
  readonly current: number | undefined;
  /** The last line to run. */
  readonly last: number | undefined;
  /** The position that pressing each executed line jumps to. */
  readonly places: ReadonlyMap<number, number>;
  readonly goTo: (position: number) => void;
  /** Shows lines that never run instead of folding them. */
  readonly isWhole?: true;
}

/** The script’s source. Every executed line is a button that jumps to it. */
export function SourcePane({ file, lines, current, last, places, goTo, isWhole }: SourcePaneProps): ReactNode {
  const pane = useRef<HTMLDivElement>(null);
  const [opened, setOpened] = useState<readonly number[]>([]);
  // Once the script has ended, show where it returned.
  const shown = current ?? last;
  useKeepInView(pane, `[data-line="${shown}"]`);

  const rows: ReactNode[] = [];
  let above: SourceLine | undefined;
  function addLine(line: SourceLine): void {
    const { number, place } = line;
    if (!above || above.place?.file !== place?.file) {
      rows.push(
        <li key={`file of ${number}`} className="script-file">
          {place?.file ?? file}
        </li>,
      );
    }
    above = line;
    rows.push(
      <Row
        key={number}
        line={line}
        isCurrent={number === current}
        isUnused={current === undefined && !places.has(number)}
        isTabStop={number === shown}
        place={places.get(number)}
        goTo={goTo}
      />,
    );
  }
  for (const fold of isWhole ? [{ lines }] : foldTo(lines, places)) {
    if ('lines' in fold) fold.lines.forEach(addLine);
    else {
      const first = fold.hidden[0]!.number;
      const isOpen = opened.includes(first);
      const what = `${count(fold.hidden.length, 'line')} not run`;
      const toggle = (): void => setOpened(isOpen ? opened.filter((other) => other !== first) : [...opened, first]);
      rows.push(
        <li key={`fold at ${first}`}>
          <button
            type="button"
            className="script-fold"
            aria-pressed={isOpen}
            tabIndex={-1}
            onKeyDown={moveFocus}
            onClick={toggle}
          >
            {what}
          </button>
        </li>,
      );
      if (isOpen) fold.hidden.forEach(addLine);
    }
  }

  return (
    <div className="script-source" ref={pane} tabIndex={-1} role="group" aria-label={file}>
      <ol>{rows}</ol>
    </div>
  );
}

/** The deepest hanging indent, in characters. */
const MAX_INDENT = 8;

interface RowProps {
  readonly line: SourceLine;
  readonly isCurrent: boolean;
  readonly isUnused: boolean;
  /** Only one line is a tab stop; the arrow keys reach the rest. */
  readonly isTabStop: boolean;
  readonly place: number | undefined;
  readonly goTo: (position: number) => void;
}

const Row = memo(function Row({ line, isCurrent, isUnused, isTabStop, place, goTo }: RowProps): ReactNode {
  const { number, text } = line;
  const code = (
    <>
      <b>{line.place?.number ?? number}</b>{' '}
      <code style={{ '--indent': Math.min(text.search(/\S|$/), MAX_INDENT) } as CSSProperties}>
        <LuaCode text={text} />
      </code>
    </>
  );
  return (
    <li data-line={number} data-current={isCurrent || undefined} data-unused={isUnused || undefined}>
      {place === undefined ? (
        <span className="script-line">{code}</span>
      ) : (
        <button
          type="button"
          className="script-line"
          aria-current={isCurrent ? 'step' : undefined}
          tabIndex={isTabStop ? 0 : -1}
          onClick={() => goTo(place)}
          onKeyDown={moveFocus}
        >
          {code}
        </button>
      )}
    </li>
  );
});

/** Moves the focus with Up, Down, Home and End. */
function moveFocus(event: KeyboardEvent<HTMLButtonElement>): void {
  const buttons = [...event.currentTarget.closest('ol')!.querySelectorAll('button')];
  const at = buttons.indexOf(event.currentTarget);
  const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: buttons.length - 1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  buttons[to]?.focus();
}
