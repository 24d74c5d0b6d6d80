import { matchesGlob } from '../arguments/glob.ts';

/** A client's channel and pattern subscriptions. */
export class Subscriptions {
  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();

  get count(): number {
    return this.channels.size + this.patterns.size;
  }

  clear(): void {
    this.channels.clear();
    this.patterns.clear();
  }

  /** The deliveries for one message: one for the channel, and one for each matching pattern. */
  messagesOf(channel: string, message: string): string[][] {
    const matching = [...this.patterns].filter((pattern) => matchesGlob(pattern, channel));
    return [
      ...(this.channels.has(channel) ? [['message', channel, message]] : []),
      ...matching.map((pattern) => ['pmessage', pattern, channel, message]),
    ];
  }
}
