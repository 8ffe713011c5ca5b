import { count } from "@/lib/core/accounts/store/attempts"
import { actorId, type DelegateActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import { currentRoll } from "../queries/roll"
import { plainCode } from "../rules/codes"
import { SELF_CODE_STEP, selfCodeAt } from "../rules/devices"
import { appendEntries, type NewEntry } from "./append"

/** Tries of one person before they have to wait, or go to the staff. */
const GUESSES = 10

/**
 * Checks a delegate in with the code that a door shows now, or showed just before. Refusals: door_code_wrong,
 * meeting_closed, not_expected_here, too_many_requests.
 */
export async function checkInSelf(delegate: DelegateActor, typed: string, now: Date): Promise<Outcome<null>> {
  const { eventId, participationId } = delegate
  const seenAt = { gt: new Date(now.getTime() - 2 * SELF_CODE_STEP) }
  const showing = await db().doorDevice.findMany({ where: { eventId, showsCode: true, endedAt: null, seenAt } })
  if (showing.length > 0 && (await count("self-check-in", participationId, GUESSES)).failures > GUESSES)
    return refuse({ code: "too_many_requests" })
  const key = derivedKey("self-check-in")
  const device = showing.find(({ id, openMeetingId }) =>
    [0, SELF_CODE_STEP].some((ago) => selfCodeAt(key, id, openMeetingId, now.getTime() - ago) === plainCode(typed)),
  )
  if (!device) return refuse({ code: "door_code_wrong" })
  const input = { eventId, meetingId: device.openMeetingId }
  const shared = await currentRoll(input, now)
  if (shared?.state.phase === "closed") return refuse({ code: "meeting_closed", title: shared.roll.title })
  if (!shared?.roll.people.some(({ id, expected }) => id === participationId && expected))
    return refuse({ code: "not_expected_here" })
  const entry: NewEntry = { participationId, kind: "IN", way: "self", at: now.getTime(), door: device.door }
  await appendEntries(db(), input, [entry], { id: actorId(delegate), name: "" }, now)
  return accept(null)
}
