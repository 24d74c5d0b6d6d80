import type { ExcerptRequest } from './real-code.ts';

/** What the `<RealCode>` blocks of an MDX text ask for. */
export function excerptRequests(mdx: string): ExcerptRequest[] {
  return [...mdx.matchAll(/<RealCode\s([^]*?)\/>/g)].map(([, written = '']) => {
    const values = written.matchAll(/(\w+)=(?:"([^"]*)"|'([^']*)'|\{`([^`]*)`\})/g);
    const props = Object.fromEntries(
      [...values].map(([, name, ...[double, single, template]]) => [name, double ?? single ?? template]),
    );
    return { script: props['script'] ?? '', function: props['function'], from: props['from'], to: props['to'] };
  });
}
