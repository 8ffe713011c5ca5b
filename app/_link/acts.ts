import type { FormName } from "@/components/session/itinerary/post-form"
import type { LinkTopic } from "@/lib/core/accounts/schema/link-rights"
import { replacesAbsence } from "@/lib/core/notices/queries/requests"
import type { LinkHolder } from "@/lib/kernel/actor"

/**
 * Whether a post acts in the holder's name, so that an unknown phone is asked first (docs/design/access.md). A function says of the
 * posted fields that this one does not.
 */
type Decision = "asks" | "open" | ((fields: URLSearchParams, actor: LinkHolder) => boolean | Promise<boolean>)

/** `topic`: what the link must be allowed to write. `isReversible`: the office sees the result and can take it back (`isLinkEnough`). */
export type Act = { readonly topic: LinkTopic; readonly decision: Decision; readonly isReversible?: true }

const open = (topic: LinkTopic): Act => ({ topic, decision: "open" })
const asks = (topic: LinkTopic): Act => ({ topic, decision: "asks" })
const reversible = (topic: LinkTopic): Act => ({ ...asks(topic), isReversible: true })

/** A field may be sent twice, and handlers differ in which they read. */
const isOnly = (fields: URLSearchParams, name: string, value: string): boolean =>
  fields.has(name) && fields.getAll(name).every((sent) => sent === value)

const FORMS: Readonly<Record<FormName, Act>> = {
  acknowledge: open("home"),
  answer: {
    ...reversible("reply"),
    decision: async (fields, actor) =>
      actor.kind === "delegate" &&
      isOnly(fields, "answer", "ATTEND") &&
      !(await replacesAbsence(actor.participationId, fields.getAll("recipientId"))),
  },
  "accept-task": open("tasks"),
  "accept-tasks": open("tasks"),
  "save-note": open("papers"),
  // An emergency does not wait for a question.
  "report-incident": open("duty"),
  leave: reversible("reply"),
  "withdraw-leave": reversible("reply"),
  "check-in": asks("checkIn"),
  "finish-task": reversible("tasks"),
  "reopen-task": reversible("tasks"),
  "report-problem": reversible("tasks"),
  "confirm-shifts": open("tasks"),
  "take-shift": reversible("tasks"),
  "give-back-shift": reversible("tasks"),
  "ask-swap": asks("duty"),
  "answer-swap": asks("duty"),
  "shift-note": asks("duty"),
  "take-over": asks("duty"),
  "unit-reply": asks("unit"),
  "unit-replies": asks("unit"),
  "give-name": reversible("unit"),
  "unit-places": reversible("places"),
  "notice-reply": asks("unit"),
  endorse: asks("unit"),
  "name-approver": asks("unit"),
  "write-bulletin": asks("bulletins"),
  "answer-bulletin": asks("bulletins"),
  channels: asks("channels"),
  "own-data": asks("ownData"),
}

export const actOfForm = (form: string): Act | undefined => new Map(Object.entries(FORMS)).get(form)

/** Every route below /p/… and /s/… that takes a post. One that is not open is made with `checkedRoute`. */
export const ACTS = {
  "/forms/[form]": FORMS,
  "/tasks": FORMS["finish-task"],
  "/bulletins": FORMS["write-bulletin"],
  "/materials": FORMS["save-note"],
  "/[eventId]": asks("unit"),
  "/reply": reversible("reply"),
  "/desk": reversible("desk"),
  "/cars": asks("cars"),
  "/follow-up": asks("followUp"),
  "/record": asks("record"),
  "/replies": asks("suggestionReplies"),
  "/handling/[assignmentId]": asks("handling"),
  // A draft that saves itself while it is typed invites nobody and hands nothing in.
  "/suggestions/[itemId]": {
    topic: "suggestions",
    decision: (fields: URLSearchParams) => !fields.has("step") && isOnly(fields, "then", "type"),
  },
  "/n/[recipientId]/read": open("home"),
  "/seen": open("entry"),
  // It shows what a file says, and writes nothing.
  "/unit": open("unit"),
  // The button of a mail program that ends mails (RFC 8058) can answer no question.
  "/channels": open("channels"),
  // These pages queue their ticks without a network.
  "/bus": open("bus"),
  "/driver": open("driving"),
  "/teams/[teamId]": open("rounds"),
  "/materials/[materialId]/copies": open("papers"),
} as const satisfies Record<string, Act | typeof FORMS>
