import { Choice, Select, Switch, TextField } from '#ui/controls/index.ts';
import type { ReactNode } from 'react';
import { isRising, isTime, type Ordering, type Variable, type VariableKind } from '../search/ordering.ts';
import { readBound, readGap, writeBound, writeGap } from './field-text.ts';
import { defaultVariable, MAX_KEYS, MAX_VARIABLES } from './settings.ts';

interface FieldsProps<T> {
  readonly value: T;
  readonly onChange: (value: T) => void;
}

/** No variable can have this name. */
const NO_KEY = '(nothing)';
const KEY_LABELS = ['Sort by', 'Then by', 'Finally by'];
const KINDS: Readonly<Record<VariableKind, string>> = {
  whole: 'Whole number',
  counter: 'Counter',
  seconds: 'Time in s',
  milliseconds: 'Time in ms',
};

/** The sort keys, and the values that each variable can take. */
export function OrderFields({ value: ordering, onChange }: FieldsProps<Ordering>): ReactNode {
  const { variables, keys, isHighestFirst } = ordering;
  // The order of arrival can be wanted even if the formula leaves it out.
  const names = [...new Set([...variables.map(({ name }) => name), 'arrival', 'now'])];

  /** Sets or removes a key. If the variable is already a key, the two swap. */
  function chooseKey(index: number, name: string): void {
    const chosen = keys.find((key) => key.name === name) ?? { name, isDescending: false };
    const swapped = keys.map((key) => (key === chosen ? keys[index]! : key)).toSpliced(index, 1, chosen);
    onChange({ ...ordering, keys: swapped.filter((key) => key.name !== NO_KEY) });
  }

  return (
    <>
      <fieldset className="own-fields" id="wanted-order" tabIndex={-1}>
        <legend>The order you want</legend>
        {[...keys, undefined].slice(0, MAX_KEYS).map((key, index) => (
          <div key={KEY_LABELS[index]} role="group" aria-label={`Sort key ${index + 1}`}>
            <Select
              label={KEY_LABELS[index]!}
              options={[
                ...(index > 0 ? [NO_KEY] : []),
                ...names.filter((name) => key || !keys.some((other) => other.name === name)),
              ]}
              value={key?.name ?? NO_KEY}
              onChange={(name) => chooseKey(index, name)}
            />
            {key && (
              <Select
                label="Direction"
                options={['Ascending', 'Descending']}
                value={key.isDescending ? 'Descending' : 'Ascending'}
                onChange={(direction) =>
                  onChange({
                    ...ordering,
                    keys: keys.with(index, { ...key, isDescending: direction === 'Descending' }),
                  })
                }
              />
            )}
          </div>
        ))}
        <Choice
          label="First out"
          options={{ lowest: 'Lowest score', highest: 'Highest score' }}
          value={isHighestFirst ? 'highest' : 'lowest'}
          onChange={(end) => onChange({ ...ordering, isHighestFirst: end === 'highest' })}
        />
      </fieldset>
      {variables.slice(0, MAX_VARIABLES).map((variable, index) => (
        <VariableFields
          key={variable.name}
          value={variable}
          hasOtherClock={variables.some((other) => other !== variable && isRising(other))}
          onChange={(changed) => onChange({ ...ordering, variables: variables.with(index, changed) })}
        />
      ))}
      <p>The largest gap is how far apart two waiting jobs can be. A counter is different for every job.</p>
    </>
  );
}

/** `hasOtherClock` is set if another variable also tells which job is older. */
function VariableFields({
  value: variable,
  hasOtherClock,
  onChange,
}: FieldsProps<Variable> & { readonly hasOtherClock: boolean }): ReactNode {
  return (
    <fieldset className="own-fields">
      <legend data-variable={variable.name}>{variable.name}</legend>
      <div>
        {(['min', 'max'] as const).map((end) => (
          <TextField
            key={end}
            label={end === 'min' ? 'From' : 'To'}
            inputMode="text"
            value={writeBound(variable, variable[end])}
            read={(text) => readBound(variable, text)}
            problem={
              isTime(variable) ? 'Enter a date such as 2030-01-31, or a Unix time.' : 'Enter a whole number below 2⁵³.'
            }
            onChange={(bound) => onChange({ ...variable, [end]: bound })}
          />
        ))}
        <Select
          label="Kind"
          options={Object.keys(KINDS) as VariableKind[]}
          labels={KINDS}
          value={variable.kind}
          onChange={(kind) => onChange(defaultVariable(variable.name, kind))}
        />
        <TextField
          label="Largest gap"
          inputMode="text"
          placeholder="No limit"
          value={writeGap(variable)}
          read={(text) => readGap(variable, text)}
          problem={`Enter ${isTime(variable) ? 'a duration such as 30 min or 1 d' : 'a whole number from 0'}, or leave it blank.`}
          onChange={(gap) => onChange({ ...variable, ...gap })}
        />
      </div>
      {isTime(variable) && hasOtherClock && (
        <Switch checked={!variable.isChosen} onChange={(isAdded) => onChange({ ...variable, isChosen: !isAdded })}>
          This is when the job is added
        </Switch>
      )}
    </fieldset>
  );
}
