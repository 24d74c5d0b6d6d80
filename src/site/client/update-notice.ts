/** Registers the service worker (`src/offline/`), and offers the reader a page that is newer than this one. */

/** As the Network Information API has it, where there is one; TypeScript's DOM types do not. */
interface Connection {
  readonly connection?: { readonly saveData?: boolean };
}

class UpdateNotice extends HTMLElement {
  connectedCallback(): void {
    const line = this.querySelector('div')!;
    this.querySelector('[data-do=reload]')!.addEventListener('click', () => location.reload());
    this.querySelector('[data-do=close]')!.addEventListener('click', () => (line.hidden = true));

    const wantsLittle = (navigator as Connection).connection?.saveData === true;
    if (!import.meta.env.PROD || !('serviceWorker' in navigator) || wantsLittle) return;
    const { serviceWorker } = navigator;
    // The first worker brings what this page is made of, each later one a new version.
    let hadWorker = serviceWorker.controller !== null;
    serviceWorker.addEventListener('controllerchange', async () => {
      if (hadWorker) line.hidden = !(await isOld());
      hadWorker = true;
    });
    whenDone(async () => {
      const worker = `${import.meta.env.BASE_URL}service-worker.js`;
      // Where nothing may be stored, the page is as it was; offline there is nothing newer.
      const registration = await serviceWorker.register(worker).catch(() => undefined);
      document.addEventListener('visibilitychange', () => {
        if (document.visibilityState === 'visible') registration?.update().catch(() => {});
      });
    });
  }
}

/** Whether the version that is kept by now has another revision of this page. */
async function isOld(): Promise<boolean> {
  const html = await (await fetch(location.pathname)).text();
  return !html.includes(`data-revision="${document.documentElement.dataset['revision']}"`);
}

/** Calls back when the page has all it needs, and time: what is kept for later must not be in its way. */
function whenDone(callback: () => void): void {
  const wait = (): unknown => ('requestIdleCallback' in window ? requestIdleCallback(callback) : setTimeout(callback));
  if (document.readyState === 'complete') wait();
  else addEventListener('load', wait, { once: true });
}

customElements.define('new-version', UpdateNotice);
