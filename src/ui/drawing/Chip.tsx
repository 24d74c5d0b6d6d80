import type { ComponentProps, ReactNode } from 'react';
import './chip.css';

/** A job card for running text and lists, where there is no stage to position it on. */
export function Chip(props: Omit<ComponentProps<'span'>, 'className'>): ReactNode {
  return <span className="chip" {...props} />;
}
