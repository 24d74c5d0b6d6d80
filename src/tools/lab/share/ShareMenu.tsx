import { useState, type ReactNode } from 'react';
import type { ProgramFile, RunSpec } from '#engine/runtime/index.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button, Menu } from '#ui/controls/index.ts';
import { download } from '#ui/download.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { LeftOut } from './LeftOut.tsx';
import { encodeLink } from './link.ts';
import type { Omission } from './prepare-files.ts';

interface ShareMenuProps {
  readonly spec: RunSpec;
  readonly onError: (error: unknown) => void;
}

/** Copies a link without the program's secrets, or downloads its files whole. */
export function ShareMenu({ spec, onError }: ShareMenuProps): ReactNode {
  const [checked, setChecked] = useState<{ files: readonly ProgramFile[]; omissions: readonly Omission[] }>();

  async function prepare(): Promise<RunSpec> {
    const { prepareFiles } = await import('./prepare-files.ts').catch(() => {
      throw new Error('The link could not be checked for secrets. Check your connection and reload the page.');
    });
    const { files, omissions } = prepareFiles(spec.files);
    setChecked({ files: spec.files, omissions });
    return { ...spec, files };
  }

  function createLink(): Promise<string> {
    const link = prepare()
      .then(encodeLink)
      .then((text) => `${location.origin}${location.pathname}#${text}`);
    link.catch(onError);
    return link;
  }

  return (
    <Menu label="Share" onOpen={() => void prepare().catch(onError)}>
      <CopyText what="link" text={createLink} />
      <div className="control-label" aria-live="polite">
        {checked?.files === spec.files && <LeftOut omissions={checked.omissions} />}
      </div>
      {spec.files.map((file) => (
        <Button key={file.name} onClick={(event) => downloadFile(file, spec.files, event.currentTarget)}>
          Download {file.name}
        </Button>
      ))}
      <p className="control-label">
        To use a real Redis server, install bullmq and ioredis, then start each downloaded file with Node.
      </p>
    </Menu>
  );
}

function downloadFile(file: ProgramFile, tabs: readonly ProgramFile[], button: Element): void {
  void fetchCode(
    button,
    () => import('#workbench/program/node-file.ts'),
    ({ toNodeFile }) => {
      const { name, source } = toNodeFile(file, tabs);
      download(name, source, 'application/octet-stream');
    },
  );
}
