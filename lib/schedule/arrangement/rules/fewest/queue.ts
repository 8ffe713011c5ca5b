/** Takes out the smallest first. Equal ones come in the order they were put in. */
export function smallestFirst<T>(compare: (a: T, b: T) => number) {
  const items: { value: T; turn: number }[] = []
  let turn = 0
  const before = (i: number, j: number): boolean => {
    const a = items[i] as (typeof items)[number]
    const b = items[j] as (typeof items)[number]
    return (compare(a.value, b.value) || a.turn - b.turn) < 0
  }
  const swap = (i: number, j: number): void => {
    const swapped = items[i] as (typeof items)[number]
    items[i] = items[j] as (typeof items)[number]
    items[j] = swapped
  }
  return {
    put(value: T): void {
      items.push({ value, turn: turn++ })
      for (let at = items.length - 1; at > 0; ) {
        const above = (at - 1) >> 1
        if (!before(at, above)) return
        swap(at, above)
        at = above
      }
    },
    take(): T | undefined {
      const first = items[0]
      const last = items.pop()
      if (!first || !last || items.length === 0) return first?.value
      items[0] = last
      for (let at = 0; ; ) {
        const left = 2 * at + 1
        const right = 2 * at + 2
        let least = at
        if (left < items.length && before(left, least)) least = left
        if (right < items.length && before(right, least)) least = right
        if (least === at) return first.value
        swap(at, least)
        at = least
      }
    },
  }
}
