import { z } from "zod"
import { createAccountInput } from "@/lib/core/accounts/schema"
import { createBodyInput } from "@/lib/core/directory/schema/inputs"
import { eventSettings, idInput, newEventInput, oneEventInput } from "@/lib/core/events/schema"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { createMeetingInput } from "@/lib/core/meetings/schema"
import { officeSettings } from "@/lib/core/office/schema"
import { participantInput } from "@/lib/core/people/schema"
import { venueInput } from "@/lib/core/venues/schema"

/** What a file or a sheet can hold, in the order of importing: halls need their rooms, and a schedule names rooms and people. */
export const LIST_KINDS = ["rooms", "hall", "people", "schedule"] as const
export type ListKind = (typeof LIST_KINDS)[number]

/** Files that are taken at once. Each has the limits of its importer. */
export const MOST_FILES = 20

export const listedBodyInput = createBodyInput.pick({ name: true, kind: true, term: true })
/** The body whose members a list holds. */
export type ListedBody = z.output<typeof listedBodyInput>

export const officeNameInput = z.object({ name: officeSettings.shape.name.unwrap().min(1) })

/** One sheet of a workbook, or the whole of a file that has no sheets. */
export type FilePart = {
  index: number
  /** "" for a file without sheets. */
  sheet: string
  /** Null: it is none of the lists, or hidden. */
  kind: ListKind | null
  /** Its first rows as text, so that the user knows it again. */
  glimpse: string
  /** False for a file without sheets, which can only be a hall or a schedule. */
  isSheet: boolean
  /** The body that its heading names, for a list that goes into the directory. */
  body?: ListedBody | null
}

/** `title`: the name of an event in its headings, or "". `days`: the first and the last day of its meetings. */
export type RecognisedFile = {
  parts: FilePart[]
  title: string
  days: { startsOn: string; endsOn: string } | null
}

export const fileInput = z.object({ file: z.instanceof(File) })
export const hallFileInput = fileInput.extend({ sheet: z.number().int().min(0).max(100) })
export const placeHallInput = hallFileInput.extend({ roomId: idInput })

export const ordinalInput = oneEventInput.extend({
  term: eventSettings.shape.term,
  sessionOfTerm: eventSettings.shape.sessionOfTerm.unwrap(),
})
export type OrdinalInput = z.output<typeof ordinalInput>

export const headsInput = oneEventInput.extend({ ids: z.array(idInput).max(500) })

export const ranksInput = oneEventInput.extend({
  ranks: z.array(z.object({ id: idInput, rank: participantInput.shape.rank })).max(2000),
})
export type RanksInput = z.output<typeof ranksInput>

export const ownersInput = oneEventInput.extend({
  owners: z.array(z.object({ area: z.enum(WORK_AREAS), ownerId: idInput })).max(WORK_AREAS.length),
})
export type OwnersInput = z.output<typeof ownersInput>

export const staffInput = oneEventInput.extend(participantInput.pick({ name: true, phone: true }).shape)
export type StaffInput = z.output<typeof staffInput>

export const checkerInput = oneEventInput.extend(createAccountInput.pick({ loginName: true, displayName: true }).shape)
export type CheckerInput = z.output<typeof checkerInput>

/** `again`: a meeting whose seats are arranged anew. Without it, all meetings are seated in which nobody has a seat yet. */
export const seatsInput = oneEventInput.extend({ again: idInput.optional() })
export type SeatsInput = z.output<typeof seatsInput>

export const sessionInput = newEventInput.extend({ venue: venueInput.omit({ id: true }).optional() })
export type SessionInput = z.output<typeof sessionInput>

/** A dinner for everybody, in the room with `roomId` or else in a new one. */
export const dinnerInput = createMeetingInput
  .pick({ eventId: true, title: true, day: true, from: true, to: true })
  .extend({ roomId: z.union([idInput, z.literal("")]).default(""), roomName: z.string().trim().max(60).default("") })
export type DinnerInput = z.output<typeof dinnerInput>
