import type { ReactNode } from 'react';
import { DEFAULT_SETTINGS } from '#engine/runtime/index.ts';
import { withBase } from '#lib/base-path.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { useAsync } from './use-async.ts';

/** Offers pasted code to the lab. A link opens it as a new program, which neither runs nor replaces a draft. */
export function OpenInLab({ source }: { readonly source: string }): ReactNode {
  const fragment = useAsync(() => encodeProgram(source));
  if (fragment === undefined) return null;
  const hasLink = typeof fragment === 'string';

  return (
    <section className="inspector-gaps">
      <h3>Run it in the lab</h3>
      <p>
        The inspector reads what Redis and your workers print. The lab runs BullMQ and ioredis code in your browser,
        against a simulated Redis, and shows what happens to each job.
      </p>
      {!hasLink && (
        <p>
          This code couldn’t be put in a link, which usually means that it is too long. Copy it, start a new program in
          the lab and paste it there.
        </p>
      )}
      <div className="inspector-row">
        {!hasLink && <CopyText what="the code" text={() => source} />}
        <a className="control" data-main href={withBase('/lab/') + (hasLink ? `#${fragment}` : '')}>
          {hasLink ? 'Open in the lab' : 'Go to the lab'}
        </a>
        <p>Your drafts are kept, and nothing starts until you press Run.</p>
      </div>
    </section>
  );
}

/** Loads the lab’s modules only when there is code to open. */
async function encodeProgram(source: string): Promise<string> {
  const { encodeLink } = await import('#tools/lab/share/link.ts');
  return encodeLink({ ...DEFAULT_SETTINGS, files: [{ name: 'main.js', source }] });
}
