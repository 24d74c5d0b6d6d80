import type { KeyTools } from '#lab/on-call/key-tools.ts';
import { Examiner } from './Examiner.tsx';
import { Exchange } from './Exchange.tsx';
import '../playground.css';
import './examiner.css';

/** The playground's prompt, on a read-only copy of the keys that an incident left. */
export const KEY_TOOLS: KeyTools = { Examiner, Exchange };
