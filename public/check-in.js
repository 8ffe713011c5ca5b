// The service worker of the page at a door (scope /check-in). The page fills the cache (components/check-in/main.tsx); lists
// and scans are in IndexedDB.
const kept = (request) => caches.match(request, { cacheName: "check-in", ignoreSearch: true, ignoreVary: true })
/** On a network that neither answers nor fails, the kept page is shown after this time (milliseconds). */
const PATIENCE = 2000

async function page(request) {
  const fresh = fetch(request)
  const copy = await kept(request)
  if (!copy) return fresh
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE, copy))
  return Promise.race([fresh.then((answer) => (answer.status < 500 ? answer : copy)).catch(() => copy), late])
}

self.addEventListener("install", () => self.skipWaiting())
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()))
self.addEventListener("fetch", (event) => {
  const { request } = event
  if (request.mode === "navigate") event.respondWith(page(request))
  else if (new URL(request.url).pathname.startsWith("/own/"))
    event.respondWith(kept(request).then((copy) => copy ?? fetch(request)))
})
