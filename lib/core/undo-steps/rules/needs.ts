/**
 * What must not have been changed since, so that a step can be taken back. A step that has changed parts of a thing ("m1",
 * "m1.title") needs only those parts; one that has created or deleted it ("m1") needs all of it.
 */
export function needsOf(touched: readonly string[]): string[] {
  const inParts = new Set(touched.flatMap((key) => (key.includes(".") ? [key.slice(0, key.indexOf("."))] : [])))
  return touched.filter((key) => key.includes(".") || !inParts.has(key))
}
