import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { Bar } from "@/lib/core/presence/schema"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import type { Newest } from "@/lib/kernel/frozen"
import type { JoinDetails } from "@/lib/kernel/joining/details"
import type { changesFormat } from "./schema/itinerary"
import type { planFormat } from "./schema/plan"

/** A seat as shown and printed. `section` is "" when the hall has one section, and the stage's name on the rostrum. */
export type SeatLabel = SeatName & { seatId: string }

/** The complete frozen plan of a published version. Contains no phone numbers, diet or health data. */
export type PlanSnapshot = Newest<typeof planFormat>
export type SnapshotMeeting = PlanSnapshot["meetings"][number]

/** Somebody who chairs a session or speaks at it, and is not away. `id`: of the participation. */
export type StagePartner = { readonly id: string; readonly name: string; readonly role: "CHAIR" | "SPEAK" }

/** One line of a person's schedule. It is computed from a plan, and never stored. People share lines, so do not change one. */
export type ItineraryEntry = Partial<JoinDetails> & {
  meetingId: string
  title: string
  role: "ATTEND" | "CHAIR" | "SPEAK" | "SERVE"
  startsAt: string
  endsAt: string
  /** The `roomsKey`, which tells a renamed room from another one. */
  roomId?: string
  room: string
  floor: string
  venue: string
  address: string
  /** The person joins by link. The line then has no room, address or seat. */
  remote?: boolean
  /** The person attends the event online, and this meeting cannot be joined that way. */
  roomOnly?: boolean
  seat: (SeatLabel & { hallId: string }) | null
  /** For somebody who chairs or speaks: the others who do, if there are any. */
  stage?: readonly StagePartner[]
  chairText: string
  note: string
  dress: string
  /** The meeting is cancelled, or no longer concerns this person (`removed`). */
  cancelled: boolean
  /** The session is open to all, and this person has no role in it. */
  open?: boolean
  /** The person does not come; undefined when they do. */
  away?: "onLeave" | "substituted"
  /** The person is away because they may not attend. */
  bar?: Bar
  /** The meeting concerned this person earlier. Kept so that calendars delete it; never shown on pages. */
  removed: boolean
  /** Calendar SEQUENCE. It rises with each version, and with each of the person's answers that concerns this line. */
  sequence: number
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
