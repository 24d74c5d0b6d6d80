import { formatReply, type Reply } from '#engine/redis/index.ts';
import { diagnoseInput, type Findings } from '../pipeline.ts';
import { parseInput } from '../parse/input.ts';

export const NOW = Date.UTC(2026, 10, 30);

/** Diagnoses text as if it were pasted at {@link NOW}. */
export const diagnoseText = (text: string): Findings => diagnoseInput(parseInput(text), NOW);

/** A command and its reply, as redis-cli shows them. */
export const exchange = (command: string, reply: Reply): string => `> ${command}\n${formatReply(reply)}\n`;
