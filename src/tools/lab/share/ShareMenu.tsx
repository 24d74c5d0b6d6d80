import { useState, type ReactNode } from 'react';
import type { ProgramFile, RunSpec } from '#engine/runtime/index.ts';
import { CopyText } from '#ui/controls/CopyText.tsx';
import { Button, Menu } from '#ui/controls/index.ts';
import { download } from '#ui/download.ts';
import { fetchCode } from '#ui/fetch-code.ts';
import { LeftOut } from './LeftOut.tsx';
import { encodeLink } from './link.ts';
import type { Findings } from './prepare-files.ts';

interface ShareMenuProps {
  readonly spec: RunSpec;
  /** Changes when another program is opened. */
  readonly generation: number;
  readonly onError: (error: unknown) => void;
}

/** Copies a link without the secrets that the sender hasn't chosen to keep, or downloads the files whole. */
export function ShareMenu({ spec, generation, onError }: ShareMenuProps): ReactNode {
  const [checked, setChecked] = useState<{ files: readonly ProgramFile[]; findings: Findings }>();
  const [choices, setChoices] = useState({ generation, values: [] as readonly string[] });
  const kept = new Set(choices.generation === generation ? choices.values : []);

  function toggle(value: string): void {
    setChoices({
      generation,
      values: kept.has(value) ? [...kept].filter((other) => other !== value) : [...kept, value],
    });
  }

  async function prepare(): Promise<RunSpec> {
    const { prepareFiles } = await import('./prepare-files.ts').catch(() => {
      throw new Error('The link could not be checked for secrets. Check your connection and reload the page.');
    });
    const { files, ...findings } = prepareFiles(spec.files, kept);
    setChecked({ files: spec.files, findings });
    // A value that has left the list starts unticked if it comes back.
    const listed = new Set(findings.suspects.map(({ value }) => value));
    setChoices((latest) => ({ ...latest, values: latest.values.filter((value) => listed.has(value)) }));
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
      {/* The key withdraws “Copied”, or the link that is shown instead, once it no longer matches the boxes. */}
      <CopyText key={JSON.stringify([...kept])} what="link" text={createLink} source={spec} />
      <div className="control-label">
        <LeftOut
          findings={checked?.files === spec.files ? checked.findings : undefined}
          choice={{ kept, onToggle: toggle }}
        />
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
