import type { ReactNode } from 'react';
import { Button, ButtonGroup, Choice, NumberField, Toggle } from '#ui/controls/index.ts';
import { memberName, TROUBLES, type InspectionResult, type KeySummary } from '#engine/diagnosis/index.ts';
import { ElementRow } from './ElementRow.tsx';
import type { InspectionState } from './use-inspection.ts';

const READINGS = { guess: 'best guess', delayed: 'delayed', prioritized: 'prioritized' } as const;

interface ElementListProps extends Pick<InspectionState, 'view' | 'setView'> {
  readonly result: InspectionResult;
}

/** One page of a pasted key’s elements, with controls to choose the key, filter and page. */
export function ElementList({ result, view, setView }: ElementListProps): ReactNode {
  const { keys, entries, listed, pageSize, now } = result;
  const key = keys[result.key];
  if (!key) return null;
  return (
    <section>
      <h3>
        Elements
        {key.name && (
          <>
            {' '}
            of <code>{memberName(key.name)}</code>
          </>
        )}
      </h3>
      {keys.length > 1 && (
        <Choice
          label="Key"
          options={Object.fromEntries(keys.map((each, index) => [index, keyLabel(each)]))}
          value={String(result.key)}
          onChange={(index) => setView({ readAs: view.readAs, key: Number(index) })}
        />
      )}
      {keys.some(({ name, meaning }) => name === undefined && meaning) && (
        <Choice
          label="Read scores as"
          options={READINGS}
          value={view.readAs ?? 'guess'}
          onChange={(readAs) => setView(readAs === 'guess' ? {} : { readAs })}
        />
      )}
      {key.count > 1 && key.troubles.length > 0 && (
        <ButtonGroup label="Show only">
          {key.troubles.map(([trouble, count]) => (
            <Toggle
              key={trouble}
              pressed={view.only === trouble}
              onChange={(isOn) => setView({ ...view, only: isOn ? trouble : undefined, page: 1 })}
            >
              {TROUBLES[trouble].title} ({count})
            </Toggle>
          ))}
        </ButtonGroup>
      )}
      {listed > pageSize && <Pager result={result} view={view} setView={setView} />}
      <ol className="inspector-entries" data-key={key.name && memberName(key.name)}>
        {entries.map((entry) => (
          <ElementRow key={entry.index} entry={entry} meaning={key.meaning} now={now} />
        ))}
      </ol>
    </section>
  );
}

function keyLabel({ name, count }: KeySummary): string {
  return `${name === undefined ? 'Unnamed key' : memberName(name)} (${count})`;
}

function Pager({ result: { listed, pageSize }, view, setView }: ElementListProps): ReactNode {
  const { page = 1 } = view;
  const pages = Math.ceil(listed / pageSize);
  const goTo = (next: number): void => setView({ ...view, page: next });
  return (
    <div className="controls" role="group" aria-label="Pages">
      <Button onClick={() => goTo(page - 1)} disabled={page === 1}>
        Previous {pageSize}
      </Button>
      <Button onClick={() => goTo(page + 1)} disabled={page === pages}>
        Next {pageSize}
      </Button>
      <NumberField label={`Page (1 to ${pages})`} min={1} max={pages} value={page} onChange={goTo} />
      <p role="status">
        {(page - 1) * pageSize + 1} to {Math.min(page * pageSize, listed)} of {listed}
      </p>
    </div>
  );
}
