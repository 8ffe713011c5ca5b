/** Half of a surrogate pair: no character, and refused by the database inside JSON. */
const HALF = /\p{Cs}/u
const HALVES = /\p{Cs}/gu

/** False for a text with a zero character or half a surrogate pair, which no text of the database can hold. */
export const isStorable = (text: string): boolean => !text.includes("\0") && !HALF.test(text)

/** The text without zero characters, and with “�” for each half of a surrogate pair. */
export const storable = (text: string): string =>
  isStorable(text) ? text : text.replaceAll("\0", "").replace(HALVES, "\ufffd")

/** Where such texts stand in plain values, keys included, as `rows.3.name`. Each object is looked at once. */
export function unstorable(value: unknown): string[] {
  const found: string[] = []
  const seen = new Set<object>()
  const waiting: [path: string, value: unknown][] = [["", value]]
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    const [path, current] = next
    if (typeof current === "string" && !isStorable(current)) found.push(path)
    if (typeof current !== "object" || current === null || ArrayBuffer.isView(current) || seen.has(current)) continue
    seen.add(current)
    const entries =
      current instanceof Map ? [...current] : current instanceof Set ? [...current].entries() : Object.entries(current)
    for (const [key, inner] of entries) {
      const name = storable(String(key))
      const place = path === "" ? name : `${path}.${name}`
      if (name !== String(key)) found.push(place)
      else waiting.push([place, inner])
    }
  }
  return [...new Set(found)].sort()
}
