import { ASSEMBLIES, type AssemblyTraits } from "@/lib/core/events/rules/assembly"
import { eventSettings, isSmallMeeting } from "@/lib/core/events/schema"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import type { SubstituteValues } from "@/lib/core/people/schema/fields"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { oncePer } from "@/lib/kernel/recent"
import {
  type AnswerFields,
  type AnswerState,
  type DecisionState,
  type GivenAnswer,
  SUBSTITUTE_DETAILS,
  SUBSTITUTE_FIELDS,
  type SubstituteDetails,
} from "../schema"

export type Receipt = SubstituteDetails & {
  answer: AnswerState
  reason: string
  substituteName: string
  substitutePost: string
  substitutePhone: string
  decision: DecisionState
}
const NO_ANSWER: Receipt = {
  answer: "NONE",
  reason: "",
  substituteName: "",
  substitutePost: "",
  substitutePhone: "",
  decision: null,
}

export type FieldsRefusal =
  | { readonly code: "leave_needs_reason" }
  | { readonly code: "substitute_needs_name" }
  | { readonly code: "deputies_attend_in_person" }
export type AnswerRefusal = FieldsRefusal | { readonly code: "settled_by_mandate" | "called_off" | "replies_closed" }

export type GivenReceipt = Receipt & { answer: GivenAnswer }

/** What says whether those who attend an event hold a mandate. */
export type Gathering = { readonly kind: string; readonly bodyId: string | null; readonly settings: unknown }

const traitsOf = (event?: Pick<Gathering, "settings">): AssemblyTraits =>
  ASSEMBLIES[eventSettings.parse(event?.settings ?? {}).eventType]

export const needsSubstitutePost = (event?: Pick<Gathering, "settings">): boolean => traitsOf(event).needsSubstitutePost

const hasMandates = oncePer(
  (event: Gathering): boolean =>
    !(isSmallMeeting(event) && event.bodyId === null) && traitsOf(event).followsCongressRules,
)

/**
 * Whether somebody else may come instead. Deputies and members of a body attend in person: a mandate cannot be passed on. At a small
 * meeting of no body, such as a 座谈会, and at an ordinary event, nobody holds one.
 */
export const mayBeRepresented = (category: string, event?: Gathering): boolean =>
  category !== "DEPUTY" || (event !== undefined && !hasMandates(event))

/**
 * The new state of a receipt after an answer: leave and substitutes need a decision, attending does
 * not. Repeating the same answer changes nothing (`changed: false`), so that a double tap does not undo an approval; after
 * a refusal it asks again. `now`: the answer so far, null for none.
 */
export function decideAnswer(
  now: Receipt | null,
  input: AnswerFields,
  category: string,
  event?: Gathering,
): Outcome<{ receipt: GivenReceipt; changed: boolean }, FieldsRefusal> {
  if (input.answer === "LEAVE" && input.reason === "" && traitsOf(event).needsLeaveReason)
    return refuse({ code: "leave_needs_reason" })
  if (
    input.answer === "SUBSTITUTE" &&
    (input.substituteName === "" || (input.substitutePost === "" && needsSubstitutePost(event)))
  )
    return refuse({ code: "substitute_needs_name" })
  if (input.answer === "SUBSTITUTE" && !mayBeRepresented(category, event))
    return refuse({ code: "deputies_attend_in_person" })
  const before = now ?? NO_ANSWER
  // The form was filled with the masked number.
  const phone =
    input.substitutePhone === maskedPhone(before.substitutePhone) ? before.substitutePhone : input.substitutePhone
  const attends = input.answer === "ATTEND"
  const stands = input.answer === "SUBSTITUTE"
  const receipt: GivenReceipt = {
    answer: input.answer,
    reason: attends ? "" : input.reason,
    substituteName: stands ? input.substituteName : "",
    substitutePost: stands ? input.substitutePost : "",
    substitutePhone: stands ? phone : "",
    decision: attends ? null : "PENDING",
  }
  if (stands && traitsOf(event).asksSubstituteDetails) {
    // Forms do not show stored details, so an empty field keeps what was given for the same substitute.
    const earlier = before.substituteName === input.substituteName ? before : NO_ANSWER
    for (const { name } of SUBSTITUTE_DETAILS) receipt[name] = input[name] || earlier[name] || ""
  }
  const compared = ["answer", "reason", ...SUBSTITUTE_FIELDS] as const
  const same =
    before.decision !== "REFUSED" && compared.every((field) => (before[field] ?? "") === (receipt[field] ?? ""))
  return accept(
    same ? { receipt: { ...receipt, decision: before.decision }, changed: false } : { receipt, changed: true },
  )
}

/** The substitute whom an answer names, in the fields of a person. */
export const namedSubstitute = (receipt: Required<Receipt>): Required<SubstituteValues> => ({
  name: receipt.substituteName,
  post: receipt.substitutePost,
  phone: receipt.substitutePhone,
  email: receipt.substituteEmail,
  diet: receipt.substituteDiet,
  accessNeeds: receipt.substituteAccessNeeds,
})

/** The state of a receipt for counting. A refused request counts as unanswered. */
export type Standing = "unanswered" | "attends" | "asksLeave" | "onLeave" | "asksSubstitute" | "substituted" | "refused"

export function receiptStateOf(receipt: Pick<Receipt, "answer" | "decision">): Standing {
  if (receipt.answer === "NONE") return "unanswered"
  if (receipt.answer === "ATTEND") return "attends"
  if (receipt.decision === "REFUSED") return "refused"
  const leave = receipt.answer === "LEAVE"
  if (receipt.decision === "APPROVED") return leave ? "onLeave" : "substituted"
  return leave ? "asksLeave" : "asksSubstitute"
}

/** True when an answer is missing, or a request was refused and not answered again. */
export const isOpen = (standing: Standing): boolean => standing === "unanswered" || standing === "refused"

/** Whether the absence is approved: the person has no seat and is not counted. Until then they are expected. */
export const isAway = (standing: Standing): standing is "onLeave" | "substituted" =>
  standing === "onLeave" || standing === "substituted"
