import type { TranscriptEntry } from '#engine/replay/index.ts';
import { formatExchanges } from './format-exchanges.ts';

/** A plain-text transcript: each step’s sentence, commands and replies. @param link opens the last step */
export function transcriptText(title: string, link: string, steps: readonly TranscriptEntry[]): string {
  const told = steps.map(({ sentence, exchanges }, step) => {
    const { before, exchanges: sent } = formatExchanges(exchanges);
    return [
      step === 0 ? sentence : `${step}. ${sentence}`,
      ...(before > 0 ? [`… ${before} commands before these`] : []),
      ...sent.flatMap(({ command, reply }) => [`> ${command}`, reply]),
    ].join('\n');
  });
  return `${[`${title}\n${link}`, ...told].join('\n\n')}\n`;
}
