// The service worker of the page at a door, and of each other page that works without a network. Its scope is the page's address,
// and its cache is named after that. The page fills the cache (components/workflows/offline/keep-page.ts); its data are in IndexedDB.
const home = new URL(self.registration.scope).pathname
const kept = (request) => caches.match(request, { cacheName: home.slice(1), ignoreSearch: true, ignoreVary: true })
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
