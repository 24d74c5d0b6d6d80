import { createContext, use } from 'react';

/** True around the controls of a figure that saves nothing, so that repeating a press can't overwrite the reader's work. */
export const EarlyPressContext = createContext(false);

/** The value of a control's `data-early-press`, which asks `early-press.js` to repeat a press made before hydration. */
export const useEarlyPress = (): true | undefined => use(EarlyPressContext) || undefined;
