import type { FoundMessages } from '../parse/messages.ts';
import { SOURCE_LABELS } from '../parse/messages/errors.ts';

/** Writes canonical text that `extractMessages` reads back to the same result. It is empty if nothing was found. */
export function formatMessages({ messages, server }: FoundMessages): string {
  const facts = Object.entries(server).map(([name, value]) => `${name}:${value}`);
  return [...facts.toSorted(), ...messages.map(({ wording, source }) => SOURCE_LABELS[source] + wording)].join('\n');
}
