import type { ReactNode } from 'react';
import { Button } from '#ui/controls/buttons.tsx';
import { ChangedCode } from '../ChangedCode.tsx';
import type { OpenDraft } from './use-draft.ts';

interface StarterOfferProps extends OpenDraft {
  /** Called when the reader has chosen, which removes the offer. */
  readonly onClose: () => void;
}

/** Says that the starter code has changed, shows it and offers to open it. */
export function StarterOffer({ store, file, starterChange, onClose }: StarterOfferProps): ReactNode {
  function open(): void {
    store.add('New starter', store.starter, 'Opened the new starter.');
    onClose();
  }
  function dismiss(): void {
    store.dismissStarterChange();
    onClose();
  }

  return (
    <div className="starter-offer exercise-help" role="group" aria-label="Changed starter code">
      <p>
        <strong>The starter code {starterChange === 'certain' ? 'has' : 'may have'} changed since you began.</strong>{' '}
        The hints and checks assume the new starter. If you open it, your code stays under “Your versions”.
      </p>
      <details>
        <summary>Compare it with your code</summary>
        <p>The highlighted lines of the new starter are not in your code.</p>
        <ChangedCode source={store.starter.source} before={file.source} />
      </details>
      <Button onClick={open}>Open the new starter</Button>
      <Button onClick={dismiss}>Keep my code</Button>
    </div>
  );
}
