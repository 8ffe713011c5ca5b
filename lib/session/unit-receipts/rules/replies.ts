import type { Say } from "next-intl"
import { sumOf, tallyByGroup } from "@/lib/core/notices/rules/tally"
import type { Participant } from "@/lib/core/people/schema"
import type { Origin } from "@/lib/core/people/schema/origins"
import type { AnswerFields } from "@/lib/core/presence/schema"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { pick } from "@/lib/kernel/pick"
import type { UnitMember, UnitReply } from "../schema"
import { COUNTED_FIELDS, NO_NIGHTS, REPLY_FIELDS } from "../schema"
/** The units that may answer for somebody: their delegation and their organisation. Staff and substitutes have none. */
export const unitsOfPerson = ({ category, groupName, unit, standsForId }: Participant): string[] =>
  category === "STAFF" || standsForId ? [] : [...new Set([groupName, unit])].filter(Boolean)

export const answersAgree = (a: Pick<AnswerFields, "answer" | "substituteName">, b: typeof a): boolean =>
  a.answer === b.answer && (a.answer !== "SUBSTITUTE" || a.substituteName === b.substituteName)

/**
 * Whether a file's answer would undo what somebody entered or withdrew. A person's standing answer is no such case, because the
 * receipt is stored beside it. A unit may correct with a file what it typed itself.
 */
export function undoesEntry(
  member: UnitMember,
  given: UnitReply,
  origin: Origin | undefined,
  isUnit: boolean,
): boolean {
  const { reply, presenceId, standing } = member
  if (!origin) return false
  if (standing === "unanswered") return presenceId === "" && (given.answer !== "ATTEND" || reply?.answer === "ATTEND")
  if (isUnit && origin.source !== "ORGANISER") return false
  return reply !== null && presenceId === reply.presenceId && !answersAgree(reply, given)
}

type Typed = Pick<AnswerFields, "answer" | "reason" | "substituteName">

/** 出席 beside a reason or a substitute that was typed just now. A form keeps those of the answer `before`. */
export const contradictsAttending = (typed: Typed, before: Typed | null): boolean =>
  typed.answer === "ATTEND" &&
  (["reason", "substituteName"] as const).some((field) => typed[field] !== "" && typed[field] !== before?.[field])

export const REPLY_NEEDS = ["arrival", "plate", "diet", "wheelchair", ...COUNTED_FIELDS, "remark"] as const

/** What a reply asks the office to arrange. */
export const needsOfReply = (reply: UnitReply) =>
  pick(
    reply,
    REPLY_NEEDS.filter((field) => reply[field]),
  )

export const memberSeen = ({ reply, presenceId }: UnitMember): string =>
  fingerprint(JSON.stringify([reply, presenceId]))

/** A field of a reply as it stands in a cell. */
export function replyCell(reply: UnitReply, field: keyof UnitReply, t: Say<"unitReceipts">): string | number {
  if (field === "answer") return t(`values.${reply.answer}`)
  if (field === "diet") return reply.diet && t(`values.${reply.diet}`)
  return field === "wheelchair" ? (reply.wheelchair ? t("values.yes") : "") : reply[field] || ""
}

/** What a reply says, in one line. */
export const replyText = (
  reply: UnitReply,
  t: Say<"unitReceipts">,
  fields: readonly (keyof UnitReply)[] = REPLY_FIELDS,
): string =>
  fields
    .filter((field) => reply[field])
    // A form keeps what was typed for an earlier answer.
    .filter((field) =>
      field === "reason" ? reply.answer !== "ATTEND" : !field.startsWith("substitute") || reply.answer === "SUBSTITUTE",
    )
    .map((field) =>
      field === "answer" ? replyCell(reply, field, t) : `${t(`fields.${field}`)} ${replyCell(reply, field, t)}`,
    )
    .join(" · ")

/** The list against the receipts, and who comes along with those who are not on leave. */
export function unitTotals(members: readonly UnitMember[]) {
  const coming = members.flatMap(({ reply, standing }) => (standing !== "onLeave" && reply) || [])
  const sum = (field: (typeof COUNTED_FIELDS)[number]): number =>
    coming.reduce((all, reply) => all + Number(reply[field]), 0)
  return {
    ...sumOf(tallyByGroup(members.map(({ standing }) => ({ standing, groupId: null })))),
    along: sum("companions") + sum("helpers") + sum("drivers"),
    nights: sum("nights"),
  }
}

/** The nights of lodging that a reply asks for. Null where it does not say, and the none of a leave holds no longer if that is refused. */
export const nightsAsked = ({ nights, answer }: UnitReply): number | null =>
  nights === NO_NIGHTS ? (answer === "LEAVE" ? null : 0) : nights || null
