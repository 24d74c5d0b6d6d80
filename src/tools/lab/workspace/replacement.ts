import type { Program } from '#workbench/drafts/store.ts';
import { findScenario } from '../share/examples.ts';

/** Unrelated programs still have a few lines in common, such as imports and closing brackets. */
const MAX_KEPT_SHARE = 0.3;

/** Notices when the reader's own code takes the place of a tab in an example that has other tabs or faults. */
export class ReplacementDetector {
  /** Each tab's text before the current series of deletions, because a tab is often cleared before a paste. */
  readonly #beforeDeleting = new Map<string, string>();

  /** Call it for every edit. Returns the text that was replaced, or undefined for an ordinary edit. */
  track({ title, spec }: Program, name: string, source: string): string | undefined {
    const original = findScenario(title)?.spec.files.find((file) => file.name === name);
    if (!original || (spec.files.length === 1 && spec.faults.length === 0)) return undefined;
    const current = spec.files.find((file) => file.name === name)!.source;
    // The tab may have been cleared on an earlier visit.
    const before = this.#beforeDeleting.get(name) ?? (current.trim() ? current : original.source);
    if (isDeletion(current, source)) {
      this.#beforeDeleting.set(name, before);
      return undefined;
    }
    this.#beforeDeleting.delete(name);
    return keptShare(before, source) < MAX_KEPT_SHARE ? before : undefined;
  }

  reset(): void {
    this.#beforeDeleting.clear();
  }
}

/** Whether `after` is `before` with at most one stretch removed, ignoring white space. */
function isDeletion(before: string, after: string): boolean {
  const from = withoutSpace(before);
  const to = withoutSpace(after);
  let prefix = 0;
  while (prefix < to.length && from[prefix] === to[prefix]) prefix++;
  return to.length <= from.length && from.endsWith(to.slice(prefix));
}

/** The share of `before`, by length, that is in lines which `after` still contains, as code or as a comment. */
function keptShare(before: string, after: string): number {
  const lines = before.split('\n').map((line) => withoutSpace(line).replace(/^\/+/, ''));
  const text = withoutSpace(after);
  return lines.filter((line) => text.includes(line)).join('').length / lines.join('').length;
}

const withoutSpace = (text: string): string => text.replaceAll(/\s/g, '');
