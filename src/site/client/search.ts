/** Opens the search dialog on `/`, Ctrl + K or a click, and loads the search engine the first time. */

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || target.matches('input, textarea, select'));

class SiteSearch extends HTMLElement {
  #dialog!: HTMLDialogElement;
  #hasOpened = false;

  connectedCallback(): void {
    this.#dialog = this.querySelector('dialog')!;
    const button = this.querySelector<HTMLButtonElement>('.open')!;
    button.disabled = false;
    button.addEventListener('click', () => this.#open());

    this.#dialog.addEventListener('click', ({ target }) => {
      // Close on a click on the backdrop or on a result, which may link to the current page.
      if (target === this.#dialog || (target instanceof Element && target.closest('a'))) this.#dialog.close();
    });

    window.addEventListener('keydown', (event) => {
      const shortcut = event.key === 'k' && (event.ctrlKey || event.metaKey);
      if (!shortcut && (event.key !== '/' || isTyping(event.composedPath()[0]!))) return;
      event.preventDefault();
      if (this.#dialog.open) this.#dialog.close();
      else this.#open();
    });
  }

  #open(): void {
    this.#dialog.showModal();
    this.querySelector('input')!.select();
    if (this.#hasOpened) return;
    this.#hasOpened = true;
    import('../search/results.ts')
      .then(({ connectSearch }) => connectSearch(this.#dialog))
      .catch(() => {
        this.querySelector('[role=status]')!.textContent = 'Search failed to load. Reload the page to try again.';
      });
  }
}

customElements.define('site-search', SiteSearch);
