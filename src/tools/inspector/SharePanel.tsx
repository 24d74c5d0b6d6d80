import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react';
import { withBase } from '#lib/base-path.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import type { InspectionInput, ShareRequest } from '#engine/diagnosis/index.ts';
import { callWorker } from './worker-client.ts';

interface ExportProps {
  readonly input: InspectionInput;
  readonly readAs: InspectionInput['readAs'];
  readonly isRedacted: boolean;
}

export function SharePanel({
  onRedactedChange,
  ...props
}: ExportProps & { readonly onRedactedChange: (isRedacted: boolean) => void }): ReactNode {
  const { isRedacted, readAs } = props;
  return (
    <section className="inspector-share">
      <h3>Share this diagnosis</h3>
      <div>
        <label className="inspector-check">
          <input type="checkbox" checked={isRedacted} onChange={() => onRedactedChange(!isRedacted)} />
          Redact ids and data
        </label>
        <p className="control-label">
          A redacted copy keeps numbers, times and any names that are known to be queue names.{' '}
          {isRedacted
            ? 'Ids are replaced and job data is left out.'
            : 'Without redaction, anyone with a copy can read the ids and data that you pasted.'}
        </p>
      </div>
      {/* The key discards whatever was exported with other settings. */}
      <ExportButtons key={`${isRedacted} ${readAs}`} {...props} />
    </section>
  );
}

function ExportButtons({ input, readAs, isRedacted }: ExportProps): ReactNode {
  const root = useRef<HTMLDivElement>(null);
  const [session, setSession] = useState<string>();
  const [problem, setProblem] = useState('');
  const exportAs = useCallback(
    (what: ShareRequest['what']) => {
      const site = location.origin + withBase('/').replace(/\/$/, '');
      return callWorker((api) => api.export({ ...input, readAs }, { what, isRedacted, site }));
    },
    [input, readAs, isRedacted],
  );
  useEffect(() => {
    exportAs('session').then(setSession, () => setProblem('The playground link could not be created.'));
  }, [exportAs]);

  async function textToCopy(what: ShareRequest['what']): Promise<string> {
    setProblem('');
    try {
      const text = await exportAs(what);
      if (!root.current) throw new Error('The input or settings have changed.');
      if (text === undefined) throw new Error('This input is too long for a link, so copy the report instead.');
      return text;
    } catch (error) {
      setProblem(`Nothing was copied. ${(error as Error).message}`);
      throw error;
    }
  }

  return (
    <div className="inspector-row" ref={root}>
      <CopyText what="link" text={() => textToCopy('link')} />
      <CopyText what="report" text={() => textToCopy('report')} />
      <CopyText what="what was read" text={() => textToCopy('paste')} />
      {session && (
        <a className="to-playground" href={`${withBase('/playground/')}#${session}`}>
          Open in playground
        </a>
      )}
      <p role="status" className="control-problem">
        {problem}
      </p>
    </div>
  );
}
