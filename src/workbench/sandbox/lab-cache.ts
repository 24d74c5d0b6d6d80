/** Asks the service worker to cache the lab's files. */
export const CACHE_LAB = 'cache-lab';

/** This cache exists only once the reader has used the lab. */
export const labCacheName = (basePath: string): string => `lab for ${basePath}`;

/** Adds the lab to the offline copy, now and after every update. Never rejects. */
export async function keepLabOffline(): Promise<void> {
  if (!import.meta.env.PROD) return;
  try {
    // A service worker that is installed later finds the cache and fills it.
    await caches.open(labCacheName(import.meta.env.BASE_URL));
    (await navigator.serviceWorker.ready).active?.postMessage(CACHE_LAB);
  } catch {
    // Storage is blocked or the origin is insecure. The lab still works online.
  }
}
