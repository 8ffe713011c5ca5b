import { isCalledOff, isPastReplies } from "@/lib/core/events/queries/closed"
import type { UnitMember } from "../schema"
import { awaitsConfirming, replyMarksOf } from "./unit-page"

type Owed = { readonly what: "unanswered" | "beforeMove" | "refused"; readonly count: number }

/** For how many of these people a liaison has yet to answer, or to answer again. Callers check permissions. */
export async function owedFor(eventId: string, members: readonly UnitMember[], now: Date): Promise<Owed[]> {
  if (members.length === 0 || (await isCalledOff(eventId)) || (await isPastReplies(eventId, null, now))) return []
  const marks = await replyMarksOf(members)
  const others = members.filter((member) => !awaitsConfirming(member, marks))
  const owed: Owed[] = [
    { what: "refused", count: [...marks.values()].filter(({ refusal }) => refusal !== null).length },
    { what: "beforeMove", count: members.length - others.length },
    { what: "unanswered", count: others.filter(({ standing }) => standing === "unanswered").length },
  ]
  return owed.filter(({ count }) => count > 0)
}
