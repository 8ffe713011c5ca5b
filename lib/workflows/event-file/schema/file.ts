import { z } from "zod"
import { calendarDay, eventDetails, oneEventInput } from "@/lib/core/events/schema"
import { officeSettings } from "@/lib/core/office/schema"
import { fileTables } from "./tables"

export const FILE_VERSION = 2
/** Of the JSON text, packed or not. */
export const LARGEST_FILE_MB = 150
/** The name of the text inside a packed file. */
export const PACKED_NAME = "event.json"

export const eventFile = z.strictObject({
  format: z.literal("huiwu-event"),
  version: z.literal(FILE_VERSION),
  exportedAt: z.iso.datetime(),
  personalData: z.boolean(),
  /** What the checks go by beyond the event. `huiwu check` uses it; an installation keeps its own. */
  office: officeSettings.pick({ ownDays: true, severities: true }),
  tables: fileTables,
})
/** `lacksStates` is not in the file. `upgradeEventFile` sets it for `finishUpgrade`. */
export type EventFile = z.output<typeof eventFile> & { readonly lacksStates?: true }

/** With `startsOn` the plan alone is taken over for another time, under `title`. */
export const nextTime = z.object({
  startsOn: z.union([z.literal(""), calendarDay]).default(""),
  title: z.string().trim().max(120).default(""),
})
/** `exactly`: it begins on that very day, and not on the nearest that keeps the weekdays. */
export type NextTime = z.output<typeof nextTime> & { readonly exactly?: true }
export const importEventInput = nextTime.pick({ title: true }).extend({ file: z.file() })
export const copyEventInput = oneEventInput.extend({ title: eventDetails.shape.title, startsOn: calendarDay })
export const exportEventInput = z.object({ eventId: z.string(), personal: z.enum(["yes", "no"]).default("yes") })
