import type { FormName } from "@/components/session/itinerary/post-form"
import { replacesAbsence } from "@/lib/core/notices/queries/requests"
import type { LinkHolder } from "@/lib/kernel/actor"

/**
 * Whether a post acts in the holder's name, so that an unknown phone is asked first (docs/design/access.md). A function says of the
 * posted fields that this one does not.
 */
export type Decision = "asks" | "open" | ((fields: URLSearchParams, actor: LinkHolder) => boolean | Promise<boolean>)

/** A field may be sent twice, and handlers differ in which they read. */
const isOnly = (fields: URLSearchParams, name: string, value: string): boolean =>
  fields.has(name) && fields.getAll(name).every((sent) => sent === value)

const FORMS: Readonly<Record<FormName, Decision>> = {
  acknowledge: "open",
  answer: async (fields, actor) =>
    actor.kind === "delegate" &&
    isOnly(fields, "answer", "ATTEND") &&
    !(await replacesAbsence(actor.participationId, fields.getAll("recipientId"))),
  "accept-task": "open",
  "accept-tasks": "open",
  "save-note": "open",
  // An emergency does not wait for a question.
  "report-incident": "open",
  leave: "asks",
  "withdraw-leave": "asks",
  "check-in": "asks",
  "finish-task": "asks",
  "reopen-task": "asks",
  "report-problem": "asks",
  "confirm-shifts": "open",
  "take-shift": "asks",
  "give-back-shift": "asks",
  "ask-swap": "asks",
  "answer-swap": "asks",
  "shift-note": "asks",
  "take-over": "asks",
  "unit-reply": "asks",
  "unit-replies": "asks",
  "give-name": "asks",
  "unit-places": "asks",
  "notice-reply": "asks",
  endorse: "asks",
  "name-approver": "asks",
  "write-bulletin": "asks",
  "answer-bulletin": "asks",
  channels: "asks",
  "own-data": "asks",
}

/** The forms and routes whose result the office sees and can take back. See `isLinkEnough`. */
export const REVERSIBLE_ACTS: readonly string[] = [
  "answer",
  "leave",
  "withdraw-leave",
  "give-name",
  "unit-places",
  "finish-task",
  "reopen-task",
  "report-problem",
  "take-shift",
  "give-back-shift",
  "/tasks",
  "/reply",
  "/desk",
] satisfies (FormName | keyof typeof ACTS)[]

/** Every route below /p/… and /s/… that takes a post. One that is not "open" is made with `checkedRoute`. */
export const ACTS = {
  "/forms/[form]": FORMS,
  "/tasks": FORMS["finish-task"],
  "/bulletins": FORMS["write-bulletin"],
  "/materials": FORMS["save-note"],
  "/[eventId]": "asks",
  "/reply": "asks",
  "/desk": "asks",
  "/cars": "asks",
  "/follow-up": "asks",
  "/record": "asks",
  "/replies": "asks",
  "/handling/[assignmentId]": "asks",
  // A draft that saves itself while it is typed invites nobody and hands nothing in.
  "/suggestions/[itemId]": (fields: URLSearchParams) => !fields.has("step") && isOnly(fields, "then", "type"),
  "/n/[recipientId]/read": "open",
  "/seen": "open",
  // It shows what a file says, and writes nothing.
  "/unit": "open",
  // The button of a mail program that ends mails (RFC 8058) can answer no question.
  "/channels": "open",
  // These pages queue their ticks without a network.
  "/bus": "open",
  "/driver": "open",
  "/teams/[teamId]": "open",
  "/materials/[materialId]/copies": "open",
} as const satisfies Record<string, Decision | typeof FORMS>
