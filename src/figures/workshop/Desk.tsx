import type { OneOf } from '#replay/index.ts';
import { Button, ButtonGroup, Choice, Field, Select } from '#ui/controls/index.ts';
import type { PartProps } from '#ui/define-figure.tsx';
import { useHydrated } from '#ui/use-page.ts';
import { useId, useState, type ReactNode } from 'react';
import type { WorkshopState } from './queue.ts';
import { workshop, type WorkshopActions } from './scenario.ts';
import { useKeptDay } from './use-kept-day.ts';

type Act = PartProps<WorkshopState, WorkshopActions>['act'];

interface DeskProps {
  readonly act: Act;
  readonly isPaused: boolean;
}

const DRAWERS = { add: 'Mail', pass: 'Time', boot: 'Schedule', open: 'Opened', command: 'Redis' } as const;

/** What a reader can do besides a worker's work: one kind at a time, in the room of the largest. */
export function Desk({ act, isPaused }: DeskProps): ReactNode {
  const [drawer, setDrawer] = useState<keyof typeof DRAWERS>('add');
  const { actions } = workshop;
  useKeptDay();
  return (
    <div className="workshop-desk">
      <Choice label="Do" options={DRAWERS} value={drawer} onChange={setDrawer} />
      <div className="workshop-drawer">
        {drawer === 'add' && <Add act={act} />}
        {drawer === 'pass' && (
          <ButtonGroup label="Let time pass">{each(actions.pass.params[0], (span) => act('pass', span))}</ButtonGroup>
        )}
        {drawer === 'boot' && <Schedule act={act} isPaused={isPaused} />}
        {drawer === 'open' && (
          <ButtonGroup label="A mail is opened by">
            {each(actions.open.params[0], (reader) => act('open', reader))}
          </ButtonGroup>
        )}
        {drawer === 'command' && <CommandLine act={act} />}
      </div>
    </div>
  );
}

function each<T extends string>({ words, labels }: OneOf<T>, onClick: (word: T) => void): ReactNode {
  return words.map((word) => (
    <Button key={word} onClick={() => onClick(word)}>
      {labels[word]}
    </Button>
  ));
}

function Add({ act }: { readonly act: Act }): ReactNode {
  const [mails, delays, priorities] = workshop.actions.add.params;
  const [mail, setMail] = useState(mails.words[0]!);
  const [delay, setDelay] = useState(delays.words[0]!);
  const [priority, setPriority] = useState(priorities.words[0]!);
  return (
    <>
      <Select label="mail" options={mails.words} labels={mails.labels} value={mail} onChange={setMail} />
      <Select label="when" options={delays.words} labels={delays.labels} value={delay} onChange={setDelay} />
      <Select
        label="priority"
        options={priorities.words}
        labels={priorities.labels}
        value={priority}
        onChange={setPriority}
      />
      <Button onClick={() => act('add', mail, delay, priority)}>Add it</Button>
    </>
  );
}

function Schedule({ act, isPaused }: DeskProps): ReactNode {
  const [schedules] = workshop.actions.boot.params;
  const [schedule, setSchedule] = useState(schedules.words[0]!);
  return (
    <>
      <Select
        label="digest"
        options={schedules.words}
        labels={schedules.labels}
        value={schedule}
        onChange={setSchedule}
      />
      <Button onClick={() => act('boot', schedule)}>Start a server</Button>
      <Button onClick={() => act('retire')}>Remove the digest</Button>
      <Button onClick={() => act('pause', isPaused ? 'off' : 'on')}>{isPaused ? 'Resume' : 'Pause'}</Button>
    </>
  );
}

/** Any command of a queue's, on the same keys. */
function CommandLine({ act }: { readonly act: Act }): ReactNode {
  const usable = useHydrated();
  const listId = useId();
  const [line, setLine] = useState('');
  const { words, maxLength } = workshop.actions.command.params[0];
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        act('command', line);
        setLine('');
      }}
    >
      <Field label="redis-cli">
        <input
          value={line}
          maxLength={maxLength}
          list={listId}
          disabled={!usable}
          placeholder={words[1]}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          onChange={(event) => setLine(event.currentTarget.value)}
        />
      </Field>
      <datalist id={listId}>
        {words.map((word) => (
          <option key={word}>{word}</option>
        ))}
      </datalist>
      <Button type="submit">Run</Button>
    </form>
  );
}
