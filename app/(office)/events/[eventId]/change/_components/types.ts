import type { z } from "zod"
import type { ParticipantPatch } from "@/lib/core/people/schema"
import type { Outcome } from "@/lib/kernel/outcome"
import type { ChangePreview } from "@/lib/workflows/late-change/queries/page-data"
import type { ChangeInput, confirmChangeInput, undoChangeInput, WhatHappened } from "@/lib/workflows/late-change/schema"
import type { Confirmed } from "@/lib/workflows/late-change/store/confirm"
import type { Returnable } from "./returns"

type Action<S extends z.ZodType, T> = (fields: z.input<S>) => Promise<Outcome<T>>
type ConfirmAction = Action<typeof confirmChangeInput, Confirmed>
export type UndoAction = Action<typeof undoChangeInput, unknown>

/** An option of a select. */
export type Choice = { readonly value: string; readonly label: string }

/** What there is to choose from when a seat, a meeting's time or a room changes. */
export type PlaceChoices = Readonly<Record<"days" | "lastDays" | "rooms" | "allRooms" | "halls", readonly Choice[]>> & {
  readonly zone: string
  readonly meetings: readonly (Choice & {
    readonly day: string
    readonly from: string
    readonly groups: readonly Choice[]
  })[]
}

/** What the page says of moving meetings, in the user's language. */
export type PlaceWords = {
  /** Why a meeting moves, by its id. */
  readonly why: Readonly<Record<string, string>>
}

export type Choices = Pick<ChangeInput, "seats" | "answers" | "prefer">

export type ChangeDeskProps = {
  returnable: readonly Returnable[]
  eventId: string
  zone: string
  what: WhatHappened["what"]
  /** What happened, as it stands in the address. */
  address: Readonly<Record<string, string>>
  choices: Choices
  /** What the form for adding a person has handed over. */
  details: ParticipantPatch | undefined
  /** Whether enough is known to work the change out. */
  asked: boolean
  /** Null also when there is no such person, seat or room. */
  preview: ChangePreview | null
  said: PlaceWords
  /** The parts of the event leave can be for, as in lib/core/presence (`leavePart`). */
  scopes: readonly Choice[]
  categories: readonly Choice[]
  groups: readonly Choice[]
  places: PlaceChoices
  /** Whether leave has to name who approved it. */
  needsApprover: boolean
  /** Whether a version has been published, so that the change can be. */
  published: boolean
  /** What else is not published yet. */
  waiting: "changes" | "draft" | null
  /** Names of those who can check it. */
  checkers: readonly string[]
  mayPublishAhead: boolean
  /** Of a small meeting that nobody checks: confirming tells people. */
  unchecked: boolean
  confirm: ConfirmAction
}
