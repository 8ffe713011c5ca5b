import type { Zone } from "@/lib/kernel/zoned"
import type { FollowedMeeting, RotaFacts, RotaShift } from "../schema"

/** `isReached`: a message gets to them without the organiser's help. `isEditable`: their details are kept for this rota alone. */
export type RotaPerson = Readonly<
  Record<"id" | "name" | "email" | "phone", string> &
    Record<"isListed" | "isReached" | "isEditable", boolean> & { searchKey?: string }
>

export type RotaPage = Readonly<
  Record<"eventId" | "startsOn", string> &
    Record<"mayPlan" | "mayOpenDesk" | "mayRecordAbsence" | "isSent" | "allowsSignUp", boolean>
> & {
  readonly zone: Zone
  readonly now: number
  /** How many staff on the list are not helpers. */
  readonly otherStaff: number
  readonly facts: RotaFacts
  /** The helpers, and everybody else who has a shift. */
  readonly people: readonly RotaPerson[]
  /** Those that wait for an answer. */
  readonly problems: readonly { readonly shiftId: string | null; readonly participationId: string }[]
  /** The shifts whose meeting has an unpublished change, as their holders know them. */
  readonly unpublished: readonly RotaShift[]
  readonly meetings: readonly (FollowedMeeting & { readonly title: string })[]
}
