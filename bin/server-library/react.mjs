// Stands in for "react" in the shared file. Next.js renders with its own copies of React, and `cache` works only in the copy that is
// rendering. In the others it just calls the function, so all of them are applied.

/** @type {Function[]} */
const caches = []

/** @param {Function} reactCache */
export function addReactCache(reactCache) {
  if (!caches.includes(reactCache)) caches.push(reactCache)
}

/** @param {Function} make */
export function cache(make) {
  let cached = make
  let applied = 0
  return (...keys) => {
    while (applied < caches.length) cached = caches[applied++](cached)
    return cached(...keys)
  }
}
