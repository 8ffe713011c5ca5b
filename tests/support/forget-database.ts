/** Makes the product in this process forget what it has kept of the last database (lib/kernel/recent.ts). */
export function forgetDatabase(): void {
  Object.assign(globalThis, { huiwuDatabaseSwaps: performance.now(), huiwuOfficeProfile: undefined })
}
