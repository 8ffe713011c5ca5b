import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { OverLimit } from "@/lib/core/notices/schema/daily-limit"
import type { SendingChannel } from "@/lib/kernel/channels"
import type { Consequences } from "@/lib/kernel/editing"
import { proposeInput, publishDraftInput } from "@/lib/session/itineraries/schema"
import { changeInput, type WhatHappened } from "@/lib/workflows/late-change/schema"
import type { ChangeLines } from "@/lib/workflows/late-change/schema/lines"
import type { ShownMail } from "@/lib/workflows/mailings/schema"

/** What can differ between the published plan and the draft. The earliest kind in a change gives it its heading. */
export const PART_KINDS = [
  "record",
  "event",
  "place",
  "absence",
  "return",
  "person",
  "roles",
  "audience",
  "seats",
  "words",
  "room",
  "groups",
] as const
export type PartKind = (typeof PART_KINDS)[number]

/** One difference. `id`: of its late change, meeting, participation or room, or "" for the event and its groups. */
export type Part = { readonly kind: PartKind; readonly id: string }
export const keyOf = (kind: PartKind, id: string = ""): string => `${kind}:${id}`

/** Parts that can only be published together. `needs`: the keys of the changes without which it cannot be published. */
export type PendingChange = { readonly key: string; readonly parts: readonly Part[]; readonly needs: readonly string[] }

const key = z.string().max(100)
const decisions = changeInput.pick({ seats: true, answers: true })

export const reviewChoices = z.object({
  /** The keys of the changes that stay in the draft. */
  held: z.array(key).max(5000).default([]),
  /** By the key of a `FollowUp`. What is missing stays as proposed. */
  decisions: z.record(key, decisions).default({}),
  /** The meeting for which all ways to reseat people are worked out. */
  compared: idInput.nullable().default(null),
})
export type ReviewChoices = z.output<typeof reviewChoices>

/** `name`: only the messages to people whose name contains it. */
export const previewInput = reviewChoices.extend({
  eventId: idInput,
  name: z.string().trim().max(50).default(""),
  /** It shows the version that waits for its check, and not the draft. */
  ofSubmitted: z.boolean().default(false),
  answerBy: z.coerce.date().nullable().default(null),
})
export type PreviewInput = z.output<typeof previewInput>

/** What a preview has shown. */
export type Shown = {
  readonly draftRevision: number
  /** The number of the version that was published then, or 0. */
  readonly published: number
  /** The keys of the parts that go out, and of those that stay in the draft. */
  readonly included: readonly string[]
  readonly held: readonly string[]
  /** Each identifies a decision with its value, whether the user has changed it or not. */
  readonly decisions: readonly string[]
  readonly isBlocked: boolean
  /** Identifies all that follows. Replies change it. */
  readonly consequences: string
  /** Of a first version: the id of the meeting and of the participation, for each chair and speaker. */
  readonly stage: readonly (readonly [string, string])[]
  readonly recipients: Recipients
}

/** Whom a version tells. They go by name, because a stand-in or a hired driver gets a new id in each preview. */
export type Recipients = {
  /** Identifies all of them. */
  readonly all: string
  /** Those whose own sessions, roles and seats stay as they are, such as helpers and drivers. */
  readonly beyondPlan: readonly string[]
  /** The id of the event's newest audit entry. Later replies have a higher one. */
  readonly auditId: string
}

/** `shown`: the preview's signed `Shown`. Without a review, everything is published with the proposed decisions. */
const review = reviewChoices.extend({ shown: z.string().max(1_000_000) }).optional()
export type Reviewed = NonNullable<z.output<typeof review>>

export const submitInput = proposeInput.extend({ review })
/** `ahead`: why it is published before a second person has checked it. */
export const publishNowInput = publishDraftInput.extend({ review, ahead: z.string().trim().max(500).optional() })
export type PublishNowInput = z.output<typeof publishNowInput>

/** What one late change, one absence, the newcomers or the moved meetings mean for seats, roles and work. */
export type FollowUp = Pick<ChangeLines, "answers" | "seats" | "halls" | "places"> & {
  readonly key: string
  readonly what: WhatHappened["what"]
  /** Whom or what it is about. */
  readonly name: string
}

/** One wording, for `count` people of whom `name` is the first. Without a channel, staff pass it on. */
export type MessageText = {
  readonly name: string
  readonly count: number
  readonly channel: SendingChannel | null
  readonly subject: string
  readonly text: string
  /** The mail carries a calendar entry. */
  readonly hasEntry: boolean
  readonly mail?: ShownMail
}

export type Messages = {
  readonly channels: readonly { readonly channel: SendingChannel; readonly count: number }[]
  readonly overLimit: readonly OverLimit[]
  /** What the SMS cost in yuan, and at `most` if all other channels fail. */
  readonly sms: { readonly segments: number; readonly yuan: string; readonly most: string }
  readonly people: number
  /** The first of the `byHand` people whom no channel reaches. */
  readonly byHandNames: readonly string[]
  readonly byHand: number
  readonly texts: readonly MessageText[]
  /** The number of messages that `texts` leave out. */
  readonly more: number
}

export type ReviewPreview = {
  readonly shown: string
  readonly followUps: readonly FollowUp[]
  /** What else publishing does. */
  readonly consequences: Consequences["parts"]
  /** The first of the problems that block publishing, and their number. */
  readonly blockers: readonly string[]
  readonly blockerCount: number
  /** Null while publishing is blocked. */
  readonly messages: Messages | null
}
