import type { KeyTools } from '../key-tools.ts';
import { Examiner } from './Examiner.tsx';
import { Exchange } from './Exchange.tsx';
import '#tools/playground/playground.css';
import './examiner.css';

/** The playground's prompt, on a read-only copy of the keys that an incident left. */
export const KEY_TOOLS: KeyTools = { Examiner, Exchange };
