import { useState, useSyncExternalStore, type ReactNode } from 'react';
import type { Scene } from '../scene.ts';
import { Button, ButtonGroup } from '#ui/controls/index.ts';
import type { CommandLine } from '#workbench/prompt/cli.ts';
import { Prompt } from '#workbench/prompt/Prompt.tsx';
import { CliSession } from '#workbench/prompt/session.ts';
import { Simulation } from '#workbench/prompt/simulation.ts';
import { Transcript } from '#workbench/prompt/Transcript.tsx';
import { AnnotatedReply } from './AnnotatedReply.tsx';
import { listKeys, readCommand, STARTERS } from './key-guide.ts';
import { ReadOnlyCli } from './read-only-cli.ts';
import './examiner.css';

const renderReply = (line: CommandLine): ReactNode => <AnnotatedReply line={line} />;

function openSession(scene: Scene): CliSession {
  const simulation = new Simulation(() => new ReadOnlyCli(scene));
  return new CliSession((log) => simulation.replay(log), { log: [], shown: simulation.replay([]).shown });
}

/** A read-only prompt on a scene's keys. Every key can also be read with one press, without typing. */
export function Examiner({ scene }: { readonly scene: Scene }): ReactNode {
  const { queue } = scene;
  const [session] = useState(() => openSession(scene));
  const view = useSyncExternalStore(session.subscribe, session.view);
  const { text, turn } = view.announcement;
  const run = (command: readonly string[]): void => void session.run([command]);
  return (
    <div className="examiner" translate="no">
      <div className="examiner-guide">
        <ButtonGroup label="Start with">
          {STARTERS.map(([label, suffix, type]) => (
            <Button key={label} onClick={() => run(readCommand(`${queue}:${suffix}`, type))}>
              {label}
            </Button>
          ))}
        </ButtonGroup>
        <p className="control-label">
          All {view.keys.count} keys, which start with <code>{queue}:</code>
        </p>
        <ul className="examiner-keys" aria-label="Keys">
          {listKeys(view.keys.pictures, queue).map(({ key, suffix, role, command }) => (
            <li key={key}>
              <Button onClick={() => run(command)}>
                <code>{suffix}</code> <span>{role}</span>
              </Button>
            </li>
          ))}
        </ul>
      </div>
      <div className="examiner-cli">
        <Transcript lines={view.lines} hidden={view.hidden} renderReply={renderReply} scrollsTo="start" />
        <Prompt session={session} view={view} topic="ZRANGE" />
        {view.problem && (
          <p key={turn} className="figure-note" role="alert">
            {view.problem}
          </p>
        )}
        <p className="visually-hidden" role="status">
          {text && <span key={turn}>{text}</span>}
        </p>
      </div>
    </div>
  );
}
