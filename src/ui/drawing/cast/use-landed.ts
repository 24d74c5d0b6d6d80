import { useLayoutEffect, useRef, useState } from 'react';
import type { Landings } from '../landings.ts';
import { useStage } from '../stage-context.ts';

export interface Change<Value> {
  readonly earlier: Value;
}

/**
 * The latest change of `key`, with the value from just before it. It is the same object until the next change, and
 * undefined if the change was not animated.
 */
export function useChange<Value>(value: Value, key: string): Change<Value> | undefined {
  const { canAnimate, isStill } = useStage();
  const rendered = useRef(value);
  useLayoutEffect(() => void (rendered.current = value));
  const [stored, setStored] = useState<{ readonly key: string; readonly change?: Change<Value> | undefined }>({ key });
  let { change } = stored;
  if (stored.key !== key) {
    // oxlint-disable-next-line react/refs -- it is read only when the key changes, and then kept in state
    change = canAnimate() ? { earlier: rendered.current } : undefined;
    setStored({ key, change });
  }
  return isStill ? undefined : change;
}

/** An event for `useIsUnderway` that stands for this component's mounting, or undefined if that was not animated. */
export function useEntrance(): object | undefined {
  const { canAnimate } = useStage();
  return useState(() => (canAnimate() ? {} : undefined))[0];
}

/** Whether the moves that began together with `event` are still in progress. @param id the job that is asking */
export function useIsUnderway(event: object | undefined, id?: string): boolean {
  return useIsUnderwayIn(useStage().landings, event, id);
}

/** {@link useIsUnderway} for a component outside the stage. */
export function useIsUnderwayIn(landings: Landings, event: object | undefined, id?: string): boolean {
  const [landed, setLanded] = useState<object>();
  useLayoutEffect(() => event && landings.wait(id, () => setLanded(event)), [event, id, landings]);
  return event !== undefined && event !== landed;
}

/**
 * Returns `value`, except that after `key` changes it keeps returning the earlier value until the jobs have landed.
 * Hide what it returns from screen readers, which get the current frame immediately.
 * @param id the job that is asking, which waits only for itself if it leads the move
 */
export function useLanded<Value>(value: Value, key = String(value), id?: string): Value {
  const change = useChange(value, key);
  return useIsUnderway(change, id) ? change!.earlier : value;
}
