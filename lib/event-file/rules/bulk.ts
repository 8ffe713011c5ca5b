/**
 * The most that is read of a file from a page, so that one read stays under 300 MB of memory. A published event of 3,000 people and
 * 120 meetings has 11 MB, 630,000 values and 60,000 items of lists. `shapes`: different sequences of keys; each takes memory.
 */
export const PAGE_LIMITS = { mb: 20, values: 800_000, items: 150_000, shapes: 20_000, depth: 100 }

const LIST = -1

/** Whether a JSON text has more of anything than a page may send. It is not parsed for that. */
export function isTooBulky(text: string): boolean {
  const shapes = new Map<string, number>()
  // For each open object the number of its keys' sequence so far.
  const open: number[] = []
  let values = 0
  let items = 0
  let from = 0
  let to = 0
  for (let at = 0; at < text.length; at++) {
    const sign = text[at]
    if (sign === '"') {
      from = at
      for (at++; at < text.length && text[at] !== '"'; at++) if (text[at] === "\\") at++
      to = at
    } else if (sign === ":") {
      const shape = `${open.pop()}${text.slice(from, to)}`
      if (!shapes.has(shape)) shapes.set(shape, shapes.size + 1)
      open.push(shapes.get(shape) ?? 0)
      from = to
    } else if (sign === "]" || sign === "}") open.pop()
    else if (sign === "," || sign === "[" || sign === "{") {
      if (sign !== ",") open.push(sign === "[" ? LIST : 0)
      values++
      if (open.at(-1) === LIST) items++
    }
    const most = PAGE_LIMITS
    if (values > most.values || items > most.items || shapes.size > most.shapes || open.length > most.depth) return true
  }
  return false
}
