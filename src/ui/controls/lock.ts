import { createContext, use } from 'react';
import { useHydrated } from '../use-page.ts';

/** True around controls that must wait, because their figure is in the middle of something atomic. */
export const LockContext = createContext(false);

/** Whether a control can respond: its page has hydrated, and its figure is not locked. */
export function useEnabled(): boolean {
  const isLocked = use(LockContext);
  return useHydrated() && !isLocked;
}
