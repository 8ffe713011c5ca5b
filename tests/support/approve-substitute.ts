import { leaveInput } from "@/app/p/[link]/forms/inputs"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave } from "@/lib/core/leave/store/request"
import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { accepted } from "./small-office"

/** A participant asks for a substitute for the whole event, and the organiser approves. */
export async function approveSubstitute(
  organiser: Actor,
  eventId: string,
  participationId: string,
  substituteName: string,
): Promise<void> {
  const fields = {
    ...leaveInput.parse({ scope: "event", version: 1 }),
    answer: "SUBSTITUTE",
    substituteName,
    substitutePost: "Deputy",
    reason: "Travel",
  } as const
  accepted(await askLeave({ kind: "delegate", eventId, participationId, name: "" }, fields, 1, clock.now()))
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId, answer: "SUBSTITUTE" } })
  accepted(await decidePresence(organiser, id, { decision: "APPROVED", note: "" }, clock.now()))
}
