import { z } from "zod"

/** NeighbourName.times, in minutes since the epoch. */
export const busyTimes = z.array(z.object({ from: z.int(), to: z.int(), tentative: z.boolean() }))
export type BusyTime = z.output<typeof busyTimes>[number]

/** `key`: "" for the owner of a plain calendar. */
export type BusyPerson = { key: string; name: string; times: BusyTime[] }

/** What a calendar says of who is busy when. */
export type BusyCalendar = {
  people: BusyPerson[]
  /** When another installation wrote it, in minutes; null for any other calendar. */
  writtenAt: number | null
  /** Entries that could not be read. */
  leftOut: number
}

/** Marks a calendar in which each entry is named after its person. Its value is the time of writing. */
export const BUSY_MARK = "X-HUIWU-BUSY"
