import type { QueueState } from "./queue"

/**
 * Fetches this page and `files` before the network goes: into the cache of its service worker (public/check-in.js), or else into
 * the browser's own.
 */
export async function keepPage(files: readonly string[]): Promise<void> {
  const all = [location.pathname + location.search, ...files]
  if (!navigator.serviceWorker) return void (await Promise.all(all.map(async (file) => (await fetch(file)).blob())))
  await navigator.serviceWorker.register("/check-in.js", { scope: location.pathname })
  const cache = await caches.open(location.pathname.slice(1))
  await cache.addAll(all)
  for (const kept of await cache.keys()) if (!all.some((file) => kept.url.endsWith(file))) await cache.delete(kept)
}

/** Asks before the page is left, when entries would be lost or the page could not be opened again. */
export function guardLeaving(queue: { readonly state: QueueState<unknown> }): void {
  addEventListener("beforeunload", (event) => {
    const { online, storageFailed, pending } = queue.state
    if ((storageFailed && pending.length > 0) || (!online && !navigator.serviceWorker?.controller))
      event.returnValue = true
  })
}
