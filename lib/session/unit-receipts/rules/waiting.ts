import type { EventHead } from "@/lib/core/events/schema"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { daysBetween } from "@/lib/kernel/when/days"
import type { UnitMember, UnitReply } from "../schema"
import { memberSeen } from "./replies"

/** Why a receipt needs a look of its own. diet, companions: it would replace what the office has entered. */
type ReplyDoubt = "diet" | "companions" | "nights" | "remark"

export type WaitingReply = UnitMember & {
  readonly reply: NonNullable<UnitMember["reply"]>
  readonly doubts: readonly ReplyDoubt[]
}

/** `clear`: those that one confirmation adopts. `seen`: their fingerprint. */
export type WaitingReplies = {
  readonly clear: WaitingReply[]
  readonly doubtful: WaitingReply[]
  readonly seen: string
}

/** What the office has entered for somebody. */
type Entered = { readonly id: string; readonly diet: string; readonly companions: number }
type Days = Pick<EventHead, "startsOn" | "endsOn">

function doubtsOf(reply: UnitReply, person: Entered | undefined, { startsOn, endsOn }: Days): ReplyDoubt[] {
  const replaces = (field: "diet" | "companions"): boolean =>
    Boolean(reply[field] && person?.[field]) && reply[field] !== person?.[field]
  // A stay may begin on the eve, and end on the morning after.
  const isLong = Number(reply.nights) > daysBetween(startsOn, endsOn) + 2
  const applies = {
    diet: replaces("diet"),
    companions: replaces("companions"),
    nights: isLong,
    remark: reply.remark !== "",
  }
  return (["diet", "companions", "nights", "remark"] as const).filter((doubt) => applies[doubt])
}

/** The receipts that are not adopted yet, or differ from the person's own answer. */
export function waitingReplies(
  members: readonly UnitMember[],
  people: readonly Entered[],
  event: Days,
): WaitingReplies {
  const personOf = new Map(people.map((person) => [person.id, person]))
  const waiting = members.flatMap(({ reply, ...member }) =>
    reply && (member.disputed || !reply.adopted)
      ? { ...member, reply, doubts: reply.adopted ? [] : doubtsOf(reply, personOf.get(member.id), event) }
      : [],
  )
  const isClear = ({ disputed, doubts }: WaitingReply): boolean => !disputed && doubts.length === 0
  const clear = waiting.filter(isClear)
  const seen = fingerprint(clear.map((member) => member.id + memberSeen(member)).join())
  return { clear, doubtful: waiting.filter((member) => !isClear(member)), seen }
}
