import { useId, useState, type ComponentProps, type ReactNode, type Ref } from 'react';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button, Choice, Field } from '#ui/controls/index.ts';
import { download } from '#ui/download.ts';
import { Prose } from '#ui/Prose.tsx';
import { useHydrated } from '#ui/use-page.ts';
import {
  buildSnapshotCommand,
  buildSnapshotFileCommand,
  parseConnection,
  SNAPSHOT_FILE_NAME,
  SNAPSHOT_SCRIPT,
  snapshotKey,
  splitConnection,
} from '#engine/diagnosis/index.ts';
import { describeConnection, EMPTY_FORM, type SnapshotForm } from './snapshot-form.ts';

const SHELLS = { posix: 'macOS or Linux', powershell: 'Windows PowerShell', cmd: 'cmd' } as const;
const EXAMPLE_NAME = 'my-queue';

interface CommandStepProps {
  readonly form: SnapshotForm;
  readonly nameRef: Ref<HTMLInputElement>;
  readonly onEdit: (change: Partial<SnapshotForm>) => void;
}

export function CommandStep({ form, nameRef, onEdit }: CommandStepProps): ReactNode {
  const isHydrated = useHydrated();
  const noteId = useId();
  const [shell, setShell] = useState<keyof typeof SHELLS>('posix');
  const [isRedis6, setRedis6] = useState(false);
  const [isExpanded, setExpanded] = useState(false);
  const [copied, setCopied] = useState('');
  const { note, isUnderstood } = describeConnection(form.connection);
  const target = {
    name: form.name.trim() || EXAMPLE_NAME,
    prefix: form.prefix.trim() || EMPTY_FORM.prefix,
    connection: parseConnection(form.connection),
  };
  const { container, options } = splitConnection(target.connection);
  const usesEvalOption = shell !== 'posix' && container.length === 0;
  const evalCommand = isRedis6 ? 'EVAL' : 'EVAL_RO';
  const command =
    shell === 'posix'
      ? buildSnapshotCommand(target, evalCommand)
      : buildSnapshotFileCommand(target, shell, evalCommand);
  const bind = (field: keyof SnapshotForm): ComponentProps<'input'> => ({
    type: 'text',
    value: form[field],
    disabled: !isHydrated,
    spellCheck: false,
    autoCapitalize: 'off',
    autoComplete: 'off',
    onChange: (event) => onEdit({ [field]: event.currentTarget.value }),
  });

  return (
    <section className="inspector-card">
      <h2>
        <span className="inspector-step">1</span> Run this command
      </h2>
      <div className="inspector-fields">
        <Field label="Queue name">
          <input data-early-press {...bind('name')} ref={nameRef} placeholder={EXAMPLE_NAME} />
        </Field>
        <Field label="Connection options (optional)">
          <input
            data-early-press
            {...bind('connection')}
            placeholder="-h host, a URL or docker exec …"
            aria-invalid={!isUnderstood}
            aria-describedby={noteId}
          />
        </Field>
      </div>
      <p id={noteId} aria-live="polite" className={isUnderstood ? 'control-label' : 'control-problem'}>
        {note && <Prose text={note} />}
      </p>
      <details>
        <summary>Change the prefix, shell or Redis version</summary>
        <div className="inspector-row">
          <Field label="Prefix">
            <input data-early-press {...bind('prefix')} placeholder={EMPTY_FORM.prefix} size={10} />
          </Field>
          {!usesEvalOption && (
            <label className="inspector-check">
              <input
                type="checkbox"
                data-early-press
                checked={isRedis6}
                disabled={!isHydrated}
                onChange={() => setRedis6(!isRedis6)}
              />
              Redis 6.2
            </label>
          )}
        </div>
        <Choice label="Shell" options={SHELLS} value={shell} onChange={setShell} />
      </details>
      {command === undefined ? (
        <p role="alert" className="figure-note">
          {container.length > 0 && options.includes('--askpass')
            ? 'This shell can’t send the script to a container while it asks for a password.'
            : 'This shell can’t quote the name, prefix or options safely.'}{' '}
          Run the Linux command in WSL or Git Bash instead.
        </p>
      ) : (
        <>
          <pre
            data-snapshot-command={shell}
            data-expanded={(isExpanded && shell === 'posix') || undefined}
            role="region"
            aria-label="Snapshot command"
            // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls
            tabIndex={0}
          >
            {command}
          </pre>
          <div className="inspector-row inspector-copy">
            {shell !== 'posix' && (
              <Button onClick={() => download(SNAPSHOT_FILE_NAME, SNAPSHOT_SCRIPT, 'text/x-lua')}>
                Download script
              </Button>
            )}
            <CopyText what="command" text={() => command} source={command} onCopied={() => setCopied(command)} />
            {shell === 'posix' && (
              <Button data-quiet data-early-press aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
                {isExpanded ? 'Collapse' : 'Expand'}
              </Button>
            )}
            <p className="control-label">
              {shell !== 'posix' && 'Run it in the folder that contains the script. '}
              It takes a read-only snapshot of <code>{`${target.prefix}:${target.name}`}</code> and returns no job
              payloads.
            </p>
          </div>
          {usesEvalOption && (
            <p className="control-label">
              <code>--eval</code> sends <code>EVAL</code>, so an ACL user needs read and write permission for{' '}
              <code>{snapshotKey(target)}</code>, although nothing is written. If your user is read-only, run the Linux
              command in WSL or Git Bash instead.
            </p>
          )}
        </>
      )}
      <p aria-live="polite" className="visually-hidden">
        {copied === command && 'The command is on your clipboard.'}
      </p>
    </section>
  );
}
