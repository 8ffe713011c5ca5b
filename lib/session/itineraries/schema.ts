import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { Bar } from "@/lib/core/presence/schema"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import type { Newest } from "@/lib/kernel/frozen"
import type { changesFormat, entriesFormat } from "./schema/itinerary"
import type { planFormat } from "./schema/plan"

/** A seat as shown and printed. `section` is "" when the hall has one section, and the stage's name on the rostrum. */
export type SeatLabel = SeatName & { seatId: string }

/** The complete frozen plan of a published version. Contains no phone numbers, diet or health data. */
export type PlanSnapshot = Newest<typeof planFormat>
export type SnapshotMeeting = PlanSnapshot["meetings"][number]

/** One line of a person's schedule. */
export type ItineraryEntry = Newest<typeof entriesFormat>[number] & {
  /** The person is away because they may not attend. It is worked out on reading, and never stored. */
  bar?: Bar
  /** The `roomsKey`, which tells a renamed room from another one. It comes from the plan, and is never stored. */
  roomId?: string
}
/** A difference for one person between two versions. Texts are messages `changes.<code>`. */
export type Change = Newest<typeof changesFormat>[number]

export const proposeInput = z.object({
  eventId: idInput,
  note: z.string().trim().max(1000).default(""),
  checkerId: idInput.optional(),
})
export const versionInput = z.object({ versionId: idInput })
export const returnInput = versionInput.extend({ reason: z.string().trim().min(2).max(1000) })
/** answerBy: the deadline for answers (UTC). */
export const publishInput = versionInput.extend({ answerBy: z.coerce.date().nullable().default(null) })

/** `draftRevision` and `number`: the draft and the version number that the preview showed. */
export const publishDraftInput = publishInput
  .pick({ answerBy: true })
  .extend({ eventId: idInput, draftRevision: z.int().min(0), number: z.int().min(1) })
