/** Makes the button in `bar` copy some code. If the clipboard is blocked, selects `source` for the reader to copy. */
export function enableCopy(bar: Element, source: Element, readText: () => string): void {
  const button = bar.querySelector('button')!;
  const status = bar.querySelector('[role="status"]')!;
  button.disabled = false;
  button.addEventListener('blur', () => (status.textContent = ''));
  button.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(readText());
      status.textContent = 'Copied';
    } catch {
      source.closest('details')?.setAttribute('open', '');
      getSelection()?.selectAllChildren(source);
      status.textContent = 'The clipboard is blocked. Copy the selected text below.';
    }
  });
}
