import { LRUCache } from "lru-cache"
import { isSame } from "./same"

/** Tests that give a running server another database raise this number. Whatever was kept before is then forgotten. */
const shared = globalThis as typeof globalThis & { huiwuDatabaseSwaps?: number }

/** A map that keeps the `size` entries used last, or as many as weigh that much. Whatever a process keeps of the database is kept in one of these. */
export class Recent<V> {
  readonly #entries: LRUCache<string, NonNullable<V>>
  #swaps = shared.huiwuDatabaseSwaps

  constructor(size: number, weigh: (value: V) => number = () => 1) {
    // With `max` the library would allocate all its entries at once.
    this.#entries = new LRUCache<string, NonNullable<V>>({ maxSize: size, sizeCalculation: weigh })
  }

  get(key: string): V | undefined {
    return this.#ofThisDatabase().get(key)
  }

  /** Returns the value, so that `get(key) ?? set(key, make())` makes it once. */
  set(key: string, value: V): V {
    this.#ofThisDatabase().set(key, value as NonNullable<V>)
    return value
  }

  delete(key: string): void {
    this.#entries.delete(key)
  }

  #ofThisDatabase(): LRUCache<string, NonNullable<V>> {
    if (this.#swaps !== shared.huiwuDatabaseSwaps) this.#entries.clear()
    this.#swaps = shared.huiwuDatabaseSwaps
    return this.#entries
  }
}

/** Calls `make` once for each object, for as long as that object lives. The object must not be changed. */
export function oncePer<K extends object, V>(make: (key: K) => V): (key: K) => V {
  const made = new WeakMap<K, V>()
  return (key) => {
    const known = made.get(key)
    if (known !== undefined) return known
    const value = make(key)
    made.set(key, value)
    return value
  }
}

/** So many inputs are remembered for each anchor. */
const INPUTS = 8

/**
 * Calls `make` again only when the input differs from the last few. Results are kept for as long as the anchor lives, which is an
 * object within the input. For work on a part of a list that an edit elsewhere leaves alone. Inputs and results must not be changed.
 */
export function whileSame<I, V>(anchorOf: (input: I) => object | undefined, make: (input: I) => V): (input: I) => V {
  const made = new WeakMap<object, readonly { input: I; value: V }[]>()
  return (input) => {
    const anchor = anchorOf(input)
    if (!anchor) return make(input)
    const last = made.get(anchor) ?? []
    const entry = last.find((known) => isSame(known.input, input)) ?? { input, value: make(input) }
    made.set(anchor, [entry, ...last.filter((known) => known !== entry)].slice(0, INPUTS))
    return entry.value
  }
}
