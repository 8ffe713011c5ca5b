/** Empties the product's caches in this process (lib/kernel/recent.ts). */
export function forgetCaches(): void {
  Object.assign(globalThis, { huiwuDatabaseSwaps: performance.now() })
}

/** Makes the product in this process forget what it has kept of the last database. */
export function forgetDatabase(): void {
  forgetCaches()
  Object.assign(globalThis, { huiwuOfficeProfile: undefined })
}
