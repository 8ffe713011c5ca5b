import { z } from "zod"
import { oneAccountInput } from "@/lib/core/accounts/schema"
import { LINK_KINDS, type LiveLink } from "@/lib/core/accounts/schema/live-links"
import { directoryView, PAGE_SIZE } from "@/lib/core/directory/schema/inputs"
import { idInput } from "@/lib/core/events/schema"

/** What the address of the page of links may say. `knownBy`: an account. */
export const linksView = directoryView.pick({ q: true, page: true }).extend({
  kind: z.enum(["", "limited", ...LINK_KINDS]).catch(""),
  knownBy: z.string().max(64).catch(""),
  sort: z.enum(["", "holder", "-holder", "used", "-used"]).catch(""),
})
export type LinksView = z.output<typeof linksView>

export const endLinksInput = z.object({ linkIds: z.array(idInput).min(1).max(PAGE_SIZE), renew: z.boolean() })

export const disableInput = oneAccountInput.extend({ disabled: z.boolean(), replacesLinks: z.boolean().default(true) })
export const replaceAllInput = z.object({ personId: idInput })
export const unlockInput = z.object({ holderId: idInput })

export type NamedLink = Pick<LiveLink, "id" | "kind" | "holder" | "event" | "href">

/** `unreached`: the people whom no channel reaches. `byHand`: the links whose successors no message carries. */
export type EndedLinks = {
  readonly count: number
  readonly unreached: readonly string[]
  readonly byHand: readonly NamedLink[]
  /** Whose slips and badges no longer work, for which event that is not over. `event` is null where the reader does not see it. */
  readonly reprint: readonly { readonly holder: string; readonly event: string | null }[]
}

/** Wrong answers after which the pauses begin. */
export const FREE_TRIES = 5

/** What an unknown phone is asked for: the last four digits of the holder's number, or the code that the office tells them. */
export type Question = "number" | "code"

/** Whose digits are asked for: a person, or a unit that has no contact. */
export type CheckedHolder = {
  readonly kind: "person" | "unit"
  readonly id: string
  readonly name: string
  readonly phone: string
  readonly generation: number
}

/** `code` is null where the holder is asked for their number. */
export type LinkCheckState = {
  readonly holderId: string
  readonly name: string
  readonly code: string | null
  readonly isLocked: boolean
}

/** One part of a reply. `who`: a guest or partner, "" for the holder. `title`: of the meeting, notice or question. */
export type ReplyFact = {
  readonly key: string
  readonly who: string
  readonly about: "coming" | "question" | "diet" | "access"
  readonly title: string
  readonly from: Date | null
  readonly to: Date | null
  readonly state: "ATTEND" | "LEAVE" | "SUBSTITUTE" | "WAITING" | "TEXT"
  /** The answer, or the substitute's name. */
  readonly text: string
}
