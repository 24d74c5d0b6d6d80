/** Finds what a test file has left behind in its process, where it could break the next file. */
import channels from 'node:diagnostics_channel';
import { isProxy } from 'node:util/types';

/** Node can warn when these are read, so their getters are compared instead. */
const UNREADABLE = new Set(['localStorage', 'sessionStorage']);

/** What to call each kind of resource that `process.getActiveResourcesInfo()` lists. */
const RESOURCES = { TCPServerWrap: 'a listening server', ProcessWrap: 'a child process' };

/** Every copy of the testing package listens to this channel while it has an open server. */
const WATCHED_CHANNEL = 'undici:request:create';

function readGlobal(name: string): unknown {
  const getter = UNREADABLE.has(name) && Object.getOwnPropertyDescriptor(globalThis, name)?.get;
  return getter || Reflect.get(globalThis, name);
}

function listMethods(path: string, owner: unknown): [string, unknown][] {
  if (Object(owner) !== owner || owner === globalThis) return [];
  return Object.entries(Object.getOwnPropertyDescriptors(owner))
    .filter(([, { value }]) => typeof value === 'function')
    .map(([name, { value }]) => [`${path}.${name}`, value]);
}

/** The globals with their methods, the environment variables and the working directory, by name. */
function readSharedState(): Map<string, unknown> {
  // Vitest and some libraries keep their own state in globals that start with underscores.
  const names = Object.getOwnPropertyNames(globalThis).filter((name) => !name.startsWith('__'));
  return new Map([
    ...names.flatMap((name): [string, unknown][] => {
      const value = readGlobal(name);
      const prototype: unknown = typeof value === 'function' && value.prototype;
      return [[name, value], ...listMethods(name, value), ...listMethods(`${name}.prototype`, prototype)];
    }),
    ...Object.entries(process.env).map(([name, value]): [string, unknown] => [`process.env.${name}`, value]),
    ['process.cwd()', process.cwd()],
  ]);
}

/** How many of each kind of thing are open, by description. */
function countOpen(): Map<string, number> {
  const active = process.getActiveResourcesInfo();
  return new Map([
    ['a server from createRedis()', Number(channels.hasSubscribers(WATCHED_CHANNEL))],
    ...Object.entries(RESOURCES).map(([kind, name]) => [name, active.filter((each) => each === kind).length] as const),
  ]);
}

/** Records the state of the process. Returns a function that describes each difference from that state. */
export function watchForLeaks(): () => string[] {
  const [state, open] = [readSharedState(), countOpen()];
  return () => {
    const current = readSharedState();
    // The testing package never removes its proxy from the real setImmediate, and it has no effect under real timers.
    if (isProxy(setImmediate) && !('clock' in setImmediate)) current.set('setImmediate', state.get('setImmediate'));
    const changed = [...new Set([...state.keys(), ...current.keys()])].filter(
      (name) => !Object.is(state.get(name), current.get(name)),
    );
    const hasFakeTimers = changed.includes('setTimeout') && 'clock' in setTimeout;
    return [
      ...[...countOpen()].filter(([name, count]) => count > open.get(name)!).map(([name]) => `${name} is still open`),
      ...(hasFakeTimers ? ['fake timers are still installed'] : []),
      // A replaced global has different methods too, which would only add noise.
      ...changed
        .filter((name) => !changed.some((owner) => name.startsWith(`${owner}.`)))
        .map((name) => `${name} was not restored`),
    ];
  };
}
