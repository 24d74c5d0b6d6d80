import { Select, Switch, TextField } from '#ui/controls/index.ts';
import type { ReactNode } from 'react';
import { isTime } from '../search/ordering.ts';
import { readConstant } from './constants.ts';
import { readBound, readGap, writeBound, writeGap } from './field-text.ts';
import type { Input, Kind } from './inputs.ts';

interface FieldsProps {
  readonly input: Input;
  readonly onChange: (change: Partial<Input>) => void;
}

const KINDS: Readonly<Record<Kind, string>> = {
  whole: 'Whole number',
  counter: 'Counter',
  seconds: 'Time in s',
  'fractional-seconds': 'Time in fractional s',
  milliseconds: 'Time in ms',
  microseconds: 'Time in µs',
  nanoseconds: 'Time in ns',
  constant: 'Constant',
};

function describeBounds(input: Input): string {
  if (!isTime(input)) return 'Enter a whole number below 2⁵³, such as 2000.';
  // A later time in microseconds is beyond 2⁵³.
  return `Enter a date such as 2030-01-31${input.kind === 'microseconds' ? ', up to 2254' : ''}.`;
}

/** The values that one input can take. `hasOtherClock` is set if another variable also tells which job is older. */
export function InputFields({
  input,
  hasOtherClock,
  onChange,
  onRevert,
}: FieldsProps & { readonly hasOtherClock: boolean; readonly onRevert: () => void }): ReactNode {
  const { name, kind, min, max } = input;
  return (
    <fieldset className="own-fields">
      <legend data-variable={name}>{name}</legend>
      <div>
        {kind !== 'constant' &&
          (['min', 'max'] as const).map((end) => (
            <TextField
              key={end}
              label={end === 'min' ? 'From' : 'To'}
              inputMode="text"
              value={writeBound(input, input[end])}
              read={(text) => readBound(input, text)}
              problem={describeBounds(input)}
              onRevert={onRevert}
              onChange={(bound) => onChange({ kind, min, max, [end]: bound })}
            />
          ))}
        <Select
          label="Kind"
          options={Object.keys(KINDS) as Kind[]}
          labels={KINDS}
          value={kind}
          onChange={(chosen) => onChange({ kind: chosen })}
        />
        {kind !== 'constant' && (
          <TextField
            label="Gap between jobs"
            inputMode="text"
            placeholder="No limit"
            value={writeGap(input)}
            read={(text) => readGap(input, text)}
            problem={`Enter ${isTime(input) ? 'a duration such as 30 min or 1 d' : 'a whole number from 0'}, or leave it blank.`}
            onRevert={onRevert}
            onChange={(gap) => onChange({ kind, ...gap })}
          />
        )}
      </div>
      {isTime(input) && hasOtherClock && (
        <Switch checked={!input.isDeadline} onChange={(isAdded) => onChange({ isDeadline: !isAdded })}>
          This is when the job is added
        </Switch>
      )}
    </fieldset>
  );
}

/** Asks for a named constant's value. */
export function ConstantField({ input: { name, value = '' }, onChange }: FieldsProps): ReactNode {
  return (
    <TextField
      label={`Value of ${name}`}
      inputMode="text"
      value={value}
      read={(text) => (text === '' || readConstant(text) ? text : undefined)}
      problem="Enter a number, such as 1e13 or 2 ** 32."
      onChange={(text) => onChange({ kind: 'constant', value: text })}
    />
  );
}
