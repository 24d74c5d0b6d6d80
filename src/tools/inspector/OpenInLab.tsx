import type { ReactNode } from 'react';
import { DEFAULT_SETTINGS } from '#engine/runtime/index.ts';
import { withBase } from '#lib/base-path.ts';
import { LeftOut } from '#tools/lab/share/LeftOut.tsx';
import type { Findings } from '#tools/lab/share/prepare-files.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { useAsync } from './use-async.ts';

/** Offers pasted code to the lab. A link opens it as a new program, which neither runs nor replaces a draft. */
export function OpenInLab({ source }: { readonly source: string }): ReactNode {
  const shared = useAsync(() => shareProgram(source));
  if (shared === undefined) return null;
  const hasLink = !(shared instanceof Error);

  return (
    <section className="inspector-gaps">
      <h3>Run it in the lab</h3>
      <p>
        The inspector reads what Redis and your workers print. The lab runs BullMQ and ioredis code in your browser,
        against a simulated Redis, and shows what happens to each job.
      </p>
      {hasLink ? (
        <LeftOut findings={shared.findings} />
      ) : (
        <p>
          This code couldn’t be put in a link, which usually means that it is too long. Copy it, start a new program in
          the lab and paste it there.
        </p>
      )}
      <div className="inspector-row">
        {!hasLink && <CopyText what="the code" text={() => source} />}
        <a className="control" data-main href={withBase('/lab/') + (hasLink ? `#${shared.fragment}` : '')}>
          {hasLink ? 'Open in the lab' : 'Go to the lab'}
        </a>
        <p>Your drafts are kept, and nothing starts until you press Run.</p>
      </div>
    </section>
  );
}

/** Loads the lab’s modules only when there is code to open. */
async function shareProgram(source: string): Promise<{ fragment: string; findings: Findings }> {
  const [{ prepareFiles }, { encodeLink }] = await Promise.all([
    import('#tools/lab/share/prepare-files.ts'),
    import('#tools/lab/share/link.ts'),
  ]);
  const { files, ...findings } = prepareFiles([{ name: 'main.js', source }]);
  return { fragment: await encodeLink({ ...DEFAULT_SETTINGS, files }), findings };
}
