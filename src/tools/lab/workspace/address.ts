import { isLinkText } from '#lib/link-envelope.ts';

/** The shared program in the address, still encoded. A fragment that names a heading is not one. */
export function readLink(): string | undefined {
  const fragment = location.hash.slice(1);
  return isLinkText(fragment) ? fragment : undefined;
}

export const readExampleName = (): string | undefined =>
  new URLSearchParams(location.search).get('example') ?? undefined;

/** Keeps the address in step with the editor, so that a reload does not reopen an earlier link or example. */
export function setAddress(example?: string): void {
  const search = example === undefined ? '' : `?example=${example}`;
  if (location.search + location.hash !== search) history.replaceState(history.state, '', location.pathname + search);
}
