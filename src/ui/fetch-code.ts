/** Loads code on demand. On failure, the page shows an error with a retry button at `element`. */
export async function fetchCode<Code>(
  element: Element | null,
  load: () => Promise<Code>,
  use: (code: Code) => void,
): Promise<void> {
  let code: Code;
  try {
    code = await load();
  } catch (error) {
    const start = (): Promise<void> => fetchCode(element, load, use);
    element?.dispatchEvent(new CustomEvent('astro:hydration-error', { bubbles: true, detail: { error, start } }));
    return;
  }
  // Outside the try block, so that a bug is not reported as a network error.
  use(code);
}
