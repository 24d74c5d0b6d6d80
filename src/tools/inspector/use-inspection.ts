import { useEffect, useEffectEvent, useState } from 'react';
import type { ElementQuery, InspectionInput, InspectionResult } from '#engine/diagnosis/index.ts';
import { callWorker } from './worker-client.ts';

export type View = ElementQuery & Pick<InspectionInput, 'readAs'>;

interface Outcome {
  readonly result?: InspectionResult;
  /** The message of the error that the parser or its worker failed with. */
  readonly failure?: string;
}

export interface InspectionState extends Outcome {
  readonly view: View;
  /** Also retries after a failure. */
  readonly setView: (view: View) => void;
}

const DEFAULT_VIEW: View = {};

/** Inspects the input in a worker. The view and the outcome are dropped as soon as the input changes. */
export function useInspection(input: InspectionInput, onResult: (result: InspectionResult) => void): InspectionState {
  const [chosen, setChosen] = useState({ input, view: DEFAULT_VIEW });
  const [settled, setSettled] = useState<{ input: InspectionInput; outcome: Outcome }>();
  const view = chosen.input === input ? chosen.view : DEFAULT_VIEW;
  const settle = useEffectEvent((inspected: InspectionInput, outcome: Outcome): void => {
    if (inspected !== input) return;
    setSettled({ input, outcome });
    if (outcome.result) onResult(outcome.result);
  });

  useEffect(() => {
    if (input.text.trim() === '') return;
    callWorker((api) => api.inspect({ ...input, readAs: view.readAs }, view)).then(
      (result) => settle(input, { result }),
      (error: Error) => settle(input, { failure: error.message }),
    );
  }, [input, view]);

  return {
    ...(settled?.input === input && settled.outcome),
    view,
    setView: (next) => setChosen({ input, view: next }),
  };
}
