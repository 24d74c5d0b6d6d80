import { Item, type Rect, type Tone } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './faded-bar.css';

/** A bar for points from earlier writes, so that a solid `Bar` for the latest write stands out. */
export function FadedBar(props: Rect & { readonly tone: Tone }): ReactNode {
  return <Item {...props} className="solid is-faded" />;
}
