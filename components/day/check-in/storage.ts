import type { DeviceStorage } from "@/components/workflows/offline/storage"
import type { SentEntry } from "@/lib/day/attendance/schema/inputs"
import type { DeviceCard, RegisterCopy } from "@/lib/day/attendance/schema/register"
import type { ClockAnchor } from "@/lib/kernel/device-clock"
import { pick } from "@/lib/kernel/pick"

/** What a device keeps besides its queue. Rolls are large and seldom change, so they are kept apart from their logs. */
export type DoorKept = { device: DeviceCard; meeting: string; clock: ClockAnchor; quiet: boolean } & {
  [meeting: `roll ${string}`]: Pick<RegisterCopy, "roll" | "index" | "stamp">
  [meeting: `log ${string}`]: Pick<RegisterCopy, "entries" | "after" | "stamp">
  [meeting: `heard ${string}`]: number
}

export type DoorStorage = DeviceStorage<DoorKept, SentEntry>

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
