import { isCalledOff } from "@/lib/core/events/queries/closed"
import type { UnitMember } from "../schema"
import { replyMarksOf } from "./unit-page"

type Owed = { readonly what: "unanswered" | "beforeMove" | "refused"; readonly count: number }

/** For how many of these people a liaison has yet to answer, or to answer again. Callers check permissions. */
export async function owedFor(eventId: string, members: readonly UnitMember[]): Promise<Owed[]> {
  if (members.length === 0 || (await isCalledOff(eventId))) return []
  const marks = [...(await replyMarksOf(members)).values()]
  const owed: Owed[] = [
    { what: "refused", count: marks.filter(({ refusal }) => refusal !== null).length },
    { what: "beforeMove", count: marks.filter(({ isBeforeMove }) => isBeforeMove).length },
    { what: "unanswered", count: members.filter(({ standing, reply }) => standing === "unanswered" && !reply).length },
  ]
  return owed.filter(({ count }) => count > 0)
}
