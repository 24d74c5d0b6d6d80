import type { ReactNode } from 'react';
import { BUILD_PATH } from '#progress/build-steps.ts';
import { Button } from '#ui/controls/buttons.tsx';
import { useNextStop } from '#ui/use-next-stop.ts';
import { STEPS } from './steps/index.ts';
import { anchorOf } from './use-steps.ts';

interface OnwardProps {
  readonly after: number;
  readonly label: string;
  readonly main?: boolean;
  readonly onSelect: (step: number) => void;
}

const urlOf = (step: number): string => `${BUILD_PATH}#${anchorOf(step)}`;

/** Leads from a step to the next stop of the reader's route, which may be another step. */
export function Onward({ after, label, main = false, onSelect }: OnwardProps): ReactNode {
  const next = useNextStop(urlOf(after));
  if (!next) return null;
  const index = STEPS.findIndex((_, other) => urlOf(other + 1) === next.url);
  return index === -1 ? (
    <a className="control" data-main={main || undefined} href={next.href}>{`${label}: ${next.title}`}</a>
  ) : (
    <Button
      data-early-press
      main={main}
      onClick={() => onSelect(index + 1)}
    >{`${label}: ${STEPS[index]!.label}`}</Button>
  );
}
