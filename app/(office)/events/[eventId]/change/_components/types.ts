import type { ReactNode } from "react"
import type { ChangeForm } from "@/lib/workflows/late-change/queries/form"
import type { ChangeInput, WhatHappened } from "@/lib/workflows/late-change/schema"
import type { Returnable } from "./returns"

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

export type Choices = Pick<ChangeInput, "answers" | "prefer">

export type ChangeFormProps = Pick<ChangeForm, "person" | "absence" | "moves" | "isPublished"> & {
  returnable: readonly Returnable[]
  eventId: string
  zone: string
  what: WhatHappened["what"]
  /** What happened, as it stands in the address. */
  address: Readonly<Record<string, string>>
  choices: Choices
  /** The address names a person, request, meeting or room that does not exist. */
  isUnknown: boolean
  /** Why a meeting has to move, by its id. */
  why: Readonly<Record<string, string>>
  /** The parts of the event leave can be for, as in lib/core/presence (`leavePart`). */
  scopes: readonly Choice[]
  categories: readonly Choice[]
  groups: readonly Choice[]
  tableNames: readonly string[]
  places: PlaceChoices
  /** Whether leave has to name who approved it. */
  needsApprover: boolean
}

/** `footer`: the refusal and the button that saves. `onSave` adds what was typed to the address. */
export type Saving = { footer: (isReady: boolean) => ReactNode; onSave: (typed: object) => void }
