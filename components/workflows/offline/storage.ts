import { type IDBPDatabase, openDB } from "idb"

/** A queue, and values under the keys of `Kept`. Every call rejects when the browser has no room, or allows no storage. Tabs share it. */
export type DeviceStorage<Kept, Entry> = {
  get: <Key extends keyof Kept & string>(key: Key) => Promise<Kept[Key] | undefined>
  put: <Key extends keyof Kept & string>(key: Key, value: Kept[Key]) => Promise<unknown>
  /** Forgets all but the queue. */
  forget: () => Promise<void>
  queued: () => Promise<Entry[]>
  enqueue: (entries: readonly Entry[]) => Promise<unknown>
  dequeue: (entries: readonly Entry[]) => Promise<unknown>
}

/** The IndexedDB database called `name`. */
export function browserStorage<Kept, Entry extends { nonce: string }>(name: string): DeviceStorage<Kept, Entry> {
  let opened: Promise<IDBPDatabase> | undefined
  const base = async () => {
    opened ??= openDB(name, 1, {
      upgrade(fresh) {
        fresh.createObjectStore("kept")
        fresh.createObjectStore("queue", { keyPath: "nonce" })
      },
    })
    return opened
  }
  const change = async (entries: readonly Entry[], how: "put" | "delete") => {
    const { store, done } = (await base()).transaction("queue", "readwrite", { durability: "strict" })
    return Promise.all([
      done,
      ...entries.map(async (entry) => (how === "put" ? store.put(entry) : store.delete(entry.nonce))),
    ])
  }
  return {
    get: async (key) => (await base()).get("kept", key),
    put: async (key, value) => (await base()).put("kept", value, key),
    forget: async () => (await base()).clear("kept"),
    queued: async () => (await base()).getAll("queue"),
    enqueue: (entries) => change(entries, "put"),
    dequeue: (entries) => change(entries, "delete"),
  }
}
