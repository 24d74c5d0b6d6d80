import { useMemo, type ReactNode } from 'react';
import type { Scene } from '../scene.ts';
import { AnnotatedReply } from './AnnotatedReply.tsx';
import { ReadOnlyCli } from './read-only-cli.ts';

/** One command, and the reply that the scene's keys give. */
export function Exchange({ scene, command }: { readonly scene: Scene; readonly command: string }): ReactNode {
  const line = useMemo(() => new ReadOnlyCli(scene).ask(command), [scene, command]);
  return (
    <div className="transcript examiner-exchange" role="group" aria-label={command} translate="no">
      <samp>
        <b>{line.command}</b>
        {'\n'}
        <AnnotatedReply line={line} />
      </samp>
    </div>
  );
}
