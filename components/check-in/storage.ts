import { type IDBPDatabase, openDB } from "idb"
import type { ClockAnchor } from "@/lib/attendance/rules/device-clock"
import type { SentEntry } from "@/lib/attendance/schema/asks"
import type { DeviceCard, RegisterCopy } from "@/lib/attendance/schema/register"
import { pick } from "@/lib/kernel/pick"

/** What a device keeps besides its queue. Rolls are large and seldom change, so they are kept apart from their logs. */
type Kept = { device: DeviceCard; meeting: string; clock: ClockAnchor; quiet: boolean } & {
  [meeting: `roll ${string}`]: Pick<RegisterCopy, "roll" | "index" | "stamp">
  [meeting: `log ${string}`]: Pick<RegisterCopy, "entries" | "after" | "stamp">
  [meeting: `heard ${string}`]: number
}

/** Every call rejects when the browser has no room, or allows no storage. Tabs share it. */
export type DoorStorage = {
  get: <Key extends keyof Kept>(key: Key) => Promise<Kept[Key] | undefined>
  put: <Key extends keyof Kept>(key: Key, value: Kept[Key]) => Promise<unknown>
  /** Forgets all but the queue. */
  forget: () => Promise<void>
  queued: () => Promise<SentEntry[]>
  enqueue: (entries: readonly SentEntry[]) => Promise<unknown>
  dequeue: (entries: readonly SentEntry[]) => Promise<unknown>
}

export function browserStorage(): DoorStorage {
  let opened: Promise<IDBPDatabase> | undefined
  const base = async () => {
    opened ??= openDB("huiwu-check-in", 1, {
      upgrade(fresh) {
        fresh.createObjectStore("kept")
        fresh.createObjectStore("queue", { keyPath: "nonce" })
      },
    })
    return opened
  }
  const change = async (entries: readonly SentEntry[], how: "put" | "delete") => {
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

/** The register of a meeting as it was last heard. A log that belongs to another roll is used, but fetched anew. */
export async function keptRegister(
  storage: DoorStorage,
  id: string,
): Promise<{ copy: RegisterCopy | null; heardAt: number }> {
  const [roll, log, heardAt = 0] = await Promise.all([
    storage.get(`roll ${id}`),
    storage.get(`log ${id}`),
    storage.get(`heard ${id}`),
  ])
  if (!roll) return { copy: null, heardAt }
  return {
    copy: { entries: [], after: 0, ...log, ...roll, stamp: log?.stamp === roll.stamp ? roll.stamp : "" },
    heardAt,
  }
}

/** Keeps the parts of a register that differ from `before`. */
export async function keepRegister(
  storage: DoorStorage,
  copy: RegisterCopy,
  before: RegisterCopy | null,
  heardAt: number,
): Promise<void> {
  const id = copy.roll.meetingId
  if (copy.roll !== before?.roll) await storage.put(`roll ${id}`, pick(copy, ["roll", "index", "stamp"]))
  if (copy !== before) await storage.put(`log ${id}`, pick(copy, ["entries", "after", "stamp"]))
  await storage.put(`heard ${id}`, heardAt)
}
