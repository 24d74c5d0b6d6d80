import type { Local } from '#engine/lua/index.ts';
import { toText } from '#engine/redis/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import { toCards } from '#ui/keys/cards.ts';
import { KeyCards } from '#ui/keys/KeyCards.tsx';
import { useRef, type ReactNode } from 'react';
import { Locals } from './Locals.tsx';
import { Pairs } from './Pairs.tsx';
import { useKeepInView } from './use-keep-in-view.ts';

/** The job id and delay that BullMQ's client derives from a run time it doesn't have. */
const PLACEHOLDER = /repeat:[^:]+:undefined|delay = -?nan/;

interface KeysPaneProps {
  readonly watched: readonly string[];
  readonly keys: KeyView;
  readonly locals: readonly Local[];
  /** The words of the commands that the previous line sent. */
  readonly touched: readonly string[];
  /** The position that pressing each key jumps to. */
  readonly places: ReadonlyMap<string, number>;
  readonly goTo: (position: number) => void;
}

/** The keys that the script touches, and its local variables. */
export function KeysPane({ watched, keys, locals, touched, places, goTo }: KeysPaneProps): ReactNode {
  const pane = useRef<HTMLDivElement>(null);
  const written = watched.findIndex((key) => touched.includes(key));
  const noteAt = locals.findIndex(({ value }) => PLACEHOLDER.test(value)) + 1;
  useKeepInView(pane, written === -1 ? '' : `.script-key:nth-child(${written + 1})`);
  return (
    // Scrollable regions must be focusable.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div className="script-keys" ref={pane} tabIndex={0} role="group" aria-label="Keys and locals">
      {watched.map((key) => (
        <div key={key} className="script-key" data-touched={touched.includes(key) || undefined}>
          <KeyName name={key} place={places.get(key)} goTo={goTo} />
          <KeyContents name={key} keys={keys} />
        </div>
      ))}
      <div className="script-key">
        <p>Locals</p>
        {noteAt > 0 && <Locals locals={locals.slice(0, noteAt)} />}
        {noteAt > 0 && (
          <p className="script-note">
            BullMQ really sends <code>undefined</code> and <code>nan</code> here. With <code>every</code>, the client
            doesn’t know the next run time, so the script works it out and replaces both.
          </p>
        )}
        <Locals locals={locals.slice(noteAt)} />
      </div>
    </div>
  );
}

interface KeyNameProps {
  readonly name: string;
  readonly place: number | undefined;
  readonly goTo: (position: number) => void;
}

function KeyName({ name, place, goTo }: KeyNameProps): ReactNode {
  if (place === undefined) return <span className="script-key-name">{name}</span>;
  return (
    <button type="button" className="script-key-name" onClick={() => goTo(place)}>
      {name}
      <span className="visually-hidden">: go to the next command on this key</span>
    </button>
  );
}

function KeyContents({ name, keys }: { readonly name: string; readonly keys: KeyView }): ReactNode {
  const text = keys.string(name);
  const cards = [
    ...toCards({ type: 'zset', members: keys.sortedSet(name) }).map((card, rank) => ({ ...card, isHead: rank === 0 })),
    ...toCards({ type: 'list', elements: [...keys.list(name), ...keys.set(name)] }),
  ];
  const fields = keys.hash(name);
  if (fields.length > 0)
    return <Pairs of={name} pairs={fields.map(([field, value]) => [toText(field), toText(value)])} />;
  return (
    <>
      {text !== undefined && <b> = {text}</b>}
      {text === undefined && cards.length === 0 && ' (nil)'}
      <KeyCards name={name} cards={cards} value={text && toText(text)} />
    </>
  );
}
