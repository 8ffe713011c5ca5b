import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { Newest } from "@/lib/kernel/frozen"
import type { SeatParts } from "../schema"
import type { releaseFormat } from "./release-format"

const RELEASE_STATUSES = ["SUBMITTED", "CHECKED", "APPROVED", "RETURNED", "WITHDRAWN"] as const
export type ReleaseStatus = (typeof RELEASE_STATUSES)[number]

/** A person's seat as shown and printed. `section` is "" on the first floor, the stage's name on the rostrum. */
export type ReleaseSeat = SeatParts & { seatId: string; participationId: string }

/**
 * People with their seats: the data needed to compare plans and to read them aloud. A published plan contains the same
 * for each meeting.
 */
export type SeatedList = { people: readonly Participant[]; seats: readonly ReleaseSeat[] }

/**
 * 定稿: the seating plan of one meeting, frozen with everything needed to print it again years later. Contains no phone
 * numbers and no needs.
 */
export type ReleaseSnapshot = Newest<typeof releaseFormat>

export type ReleaseHead = {
  id: string
  number: number
  status: ReleaseStatus
  planRevision: number
  note: string
  authorId: string
  authorName: string
  submittedAt: Date
  checkerName: string | null
  checkedAt: Date | null
  approverName: string | null
  approvedAt: Date | null
  returnReason: string | null
}

export const submitReleaseInput = z.object({
  checkerId: idInput.optional(),
  eventId: idInput,
  planId: idInput,
  /** The revision of the plan the author has seen. A newer one is not submitted. */
  revision: z.number().int().min(0),
  note: z.string().trim().max(500).default(""),
})
export type SubmitReleaseInput = z.output<typeof submitReleaseInput>

export const releaseInput = z.object({ releaseId: idInput })
/** `anyway`: decide on the frozen plan even though the current one has changed since. */
export const decideReleaseInput = releaseInput.extend({ anyway: z.boolean().default(false) })
/** `read`: how many lines of the read-aloud list were ticked off. */
export const checkReleaseInput = decideReleaseInput.extend({ read: z.number().int().min(0).max(100_000).default(0) })
export const returnReleaseInput = releaseInput.extend({ reason: z.string().trim().min(2).max(500) })
export type CheckReleaseInput = z.output<typeof checkReleaseInput>
export type DecideReleaseInput = z.output<typeof decideReleaseInput>
export type ReturnReleaseInput = z.output<typeof returnReleaseInput>

export type ReleaseStep = "check" | "approve" | "return" | "withdraw"

export type ReleaseStepRefusal =
  | { readonly code: "cannot_check_own" }
  | { readonly code: "already_decided"; readonly status: ReleaseStatus; readonly number: number }
  | { readonly code: "release_not_checked"; readonly number: number }
  | { readonly code: "only_author_withdraws"; readonly author: string }

export type ReleaseRefusal =
  | ReleaseStepRefusal
  | { readonly code: "no_such_checker" }
  | { readonly code: "changes_unpublished" }
  | { readonly code: "no_such_event" }
  | { readonly code: "not_allowed" }
  | { readonly code: "event_archived" }
  | { readonly code: "no_such_plan" }
  | { readonly code: "no_such_release" }
  | { readonly code: "nobody_seated" }
  /** people: how many people are affected; 0 = the plan was changed, but not its seats. */
  | { readonly code: "release_changed_meanwhile"; readonly people: number }

/** The change for one person between two states of a plan. A null seat: none. */
export type SeatDifference = {
  participationId: string
  name: string
  groupName: string
  /** The seat before and after, in parts, so that each language can format it. */
  before: SeatParts | null
  after: SeatParts | null
  /** The text on the old card, if it has changed; null = the same. */
  nameBefore: string | null
  postBefore: string | null
  post: string
  /** Sits or sat on the stage. */
  onStage: boolean
}
