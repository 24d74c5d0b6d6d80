import { useId, useRef, useState, type ReactNode } from 'react';
import { TextField } from '#ui/controls/index.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import type { CronRequest } from './cron-runs.ts';

interface Props extends CronRequest {
  /** In Unix ms. */
  readonly after: number;
  /** What the build has found of this pattern: shown until the reader asks for another. */
  readonly runs: string;
}

/** A cron pattern with its next runs, to be changed. cron-parser is fetched when the reader goes to change it. */
export function CronBlock({ after, runs, ...first }: Props): ReactNode {
  const root = useRef<HTMLDivElement>(null);
  const titleId = useId();
  const [asked, setAsked] = useState<CronRequest>(first);
  const [code, setCode] = useState<typeof import('./cron-runs.ts')>();
  const load = (): void => void fetchCode(root.current, () => import('./cron-runs.ts'), setCode);
  return (
    <div ref={root} className="cron-block" role="group" translate="no" aria-labelledby={titleId}>
      <p id={titleId}>Next runs after {new Date(after).toISOString().slice(0, 16).replace('T', ' ')} UTC</p>
      <div className="cron-fields">
        {(['pattern', 'tz'] as const).map((name) => (
          <TextField
            key={name}
            label={name === 'tz' ? 'Time zone (tz)' : 'Cron pattern'}
            onFocus={code ? undefined : load}
            inputMode="text"
            size={14}
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            value={asked[name]}
            read={(text) => text}
            onChange={(text) => setAsked({ ...asked, [name]: text })}
          />
        ))}
      </div>
      <pre aria-live="polite" aria-atomic>
        {code ? code.cronRuns(asked, after) : runs}
      </pre>
    </div>
  );
}
