import { Button, Choice, Field, Select, Switch } from '#ui/controls/index.ts';
import type { ActionsProps, PartProps } from '#ui/figure/index.ts';
import { useHydrated } from '#ui/use-page.ts';
import { useId, useState, type ReactNode } from 'react';
import { GOALS, type Tool } from './goals.ts';
import { isAdded, isPaused, type WorkshopState } from './queue.ts';
import { workshop, type WorkshopActions } from './scenario.ts';

type Props = PartProps<WorkshopState, WorkshopActions>;

const TOOLS: Readonly<Record<Tool, string>> = { email: 'Email', schedule: 'Schedule', clock: 'Clock', redis: 'Redis' };
const PANELS = { email: AddEmail, schedule: Schedule, clock: Clock, redis: CommandLine };

/** One tool at a time, starting with the one that the task needs. The worker's buttons are on the drawing. */
export function Controls({ task, ...props }: ActionsProps<WorkshopState, WorkshopActions>): ReactNode {
  const [chosen, setChosen] = useState<{ readonly task: string | undefined; readonly tool: Tool }>();
  // Typed commands can solve every task, so the Redis tab stays open from one task to the next.
  const isKept = chosen && (chosen.task === task || chosen.tool === 'redis');
  const { tool } = isKept ? chosen : (GOALS.find(({ name }) => name === task) ?? GOALS[0]!);
  return (
    <>
      <Choice label="Tools" options={TOOLS} value={tool} onChange={(next) => setChosen({ task, tool: next })} />
      <div className="workshop-panels">
        {Object.entries(PANELS).map(([name, Panel]) => (
          <div key={name} inert={name !== tool}>
            <Panel {...props} />
          </div>
        ))}
        {!tool && <div data-tone="muted">The buttons for this task are in the drawing.</div>}
      </div>
    </>
  );
}

function Clock({ act }: Props): ReactNode {
  const [{ words, labels }] = workshop.actions.pass.params;
  return words.map((span) => (
    <Button key={span} onClick={() => act('pass', span)}>
      {labels[span]}
    </Button>
  ));
}

/** Offers the next email that is not in the queue. Its delay and priority are the reader's decision. */
function AddEmail({ frame: { keys }, act }: Props): ReactNode {
  const [mails, delays, priorities] = workshop.actions.add.params;
  const [chosenMail, setMail] = useState<WorkshopActions['add'][0]>();
  const [delay, setDelay] = useState<WorkshopActions['add'][1]>('none');
  const [priority, setPriority] = useState(priorities.words[0]!);
  const mail = chosenMail ?? mails.words.find((id) => !isAdded(keys, id)) ?? mails.words.at(-1)!;
  function add(): void {
    act('add', mail, delay, priority);
    setMail(undefined);
    setDelay('none');
  }
  return (
    <>
      <Select label="Job" options={mails.words} value={mail} onChange={setMail} />
      <Choice label="Send" options={delays.labels} value={delay} onChange={setDelay} />
      <Choice label="Priority" options={priorities.labels} value={priority} onChange={setPriority} />
      <Button main onClick={add}>
        Add job
      </Button>
    </>
  );
}

function Schedule({ frame, act }: Props): ReactNode {
  const [schedules] = workshop.actions.boot.params;
  const [schedule, setSchedule] = useState(schedules.words[0]!);
  return (
    <>
      <Select
        label="Digest"
        options={schedules.words}
        labels={schedules.labels}
        value={schedule}
        onChange={setSchedule}
      />
      <Button onClick={() => act('boot', schedule)}>Start a server</Button>
      <Button onClick={() => act('retire')}>Remove schedule</Button>
      <Switch checked={isPaused(frame.keys)} onChange={(isOn) => act('pause', isOn ? 'on' : 'off')}>
        Pause queue
      </Switch>
    </>
  );
}

function CommandLine({ act }: Props): ReactNode {
  const isHydrated = useHydrated();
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
          disabled={!isHydrated}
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
