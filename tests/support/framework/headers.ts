// Stands in for `next/headers` in the tests of stores (vitest.config.ts). Each file begins with no cookies and no headers.

/** The cookies with which pages, actions and routes are asked. */
export const jar = new Map<string, string>()
/** The headers with which they are asked. */
export const sent = new Headers()

export const cookies = async () => ({
  get: (name: string) => (jar.has(name) ? { name, value: jar.get(name) } : undefined),
  set: () => {},
})
export const headers = async () => sent

export function forgetRequest(): void {
  jar.clear()
  for (const name of [...sent.keys()]) sent.delete(name)
}
