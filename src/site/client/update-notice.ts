/** Registers the service worker (`src/offline/`) and offers a reload when this page has been updated. */

/** The Network Information API is missing from TypeScript's DOM types. */
interface Connection {
  readonly connection?: { readonly saveData?: boolean };
}

class UpdateNotice extends HTMLElement {
  connectedCallback(): void {
    const notice = this.querySelector('div')!;
    this.querySelector('[data-do=reload]')!.addEventListener('click', () => location.reload());
    this.querySelector('[data-do=close]')!.addEventListener('click', () => (notice.hidden = true));

    const savesData = (navigator as Connection).connection?.saveData === true;
    if (!import.meta.env.PROD || !('serviceWorker' in navigator) || savesData) return;
    const { serviceWorker } = navigator;
    // The first worker caches the current version; only later ones are updates.
    let hadWorker = serviceWorker.controller !== null;
    serviceWorker.addEventListener('controllerchange', async () => {
      if (hadWorker) notice.hidden = !(await isOutdated());
      hadWorker = true;
    });
    whenIdle(async () => {
      const worker = `${import.meta.env.BASE_URL}service-worker.js`;
      // Registration fails when storage is blocked, and updates fail offline. The page works either way.
      const registration = await serviceWorker.register(worker).catch(() => undefined);
      document.addEventListener('visibilitychange', () => {
        if (document.visibilityState === 'visible') registration?.update().catch(() => {});
      });
    });
  }
}

/** Whether a different revision of this page is available. */
async function isOutdated(): Promise<boolean> {
  const html = await (await fetch(location.pathname)).text();
  return !html.includes(`data-revision="${document.documentElement.dataset['revision']}"`);
}

/** Waits until the page is loaded and idle, so that precaching does not compete with it. */
function whenIdle(callback: () => void): void {
  const wait = (): unknown => ('requestIdleCallback' in window ? requestIdleCallback(callback) : setTimeout(callback));
  if (document.readyState === 'complete') wait();
  else addEventListener('load', wait, { once: true });
}

customElements.define('new-version', UpdateNotice);
