import type { ComponentType } from 'react';
import type { Scene } from './scene.ts';

/** The views of a scene's keys. They are built on the playground, which the lab may not import, so the page passes them in. */
export interface KeyTools {
  /** A read-only prompt with a list of keys. */
  readonly Examiner: ComponentType<{ readonly scene: Scene }>;
  /** One command and its reply. */
  readonly Exchange: ComponentType<{ readonly scene: Scene; readonly command: string }>;
}
