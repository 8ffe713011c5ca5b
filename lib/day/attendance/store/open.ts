import { writeAudit } from "@/lib/core/audit/store"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { lockForDay } from "@/lib/core/events/store/lock"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayKeepRegister } from "../policy"
import { readRoll } from "../queries/roll"
import type { MeetingInEvent } from "../schema/inputs"
import type { Roll } from "../schema/register"

export type OpenRegister = EventAccess & {
  readonly tx: Tx
  readonly roll: Roll
  /** Writes an audit row about the meeting. */
  readonly audit: (action: string, after: Prisma.InputJsonObject) => Promise<void>
}

/**
 * Runs `work` in one transaction on a published meeting, with its roll as it is now. Refusals: no_such_event, not_allowed,
 * event_archived, meeting_not_published.
 */
export const inRegister = <T>(
  actor: Actor,
  input: MeetingInEvent,
  now: Date,
  work: (open: OpenRegister) => Promise<Outcome<T>>,
  may = mayKeepRegister,
): Promise<Outcome<T>> =>
  inTransaction<Outcome<T>>(async (tx) => {
    const access = await lockForDay(tx, actor, input.eventId, may)
    if (!access.ok) return access
    const roll = await readRoll(input, now, tx)
    if (!roll) return refuse({ code: "meeting_not_published" })
    const subject = { kind: "meeting", id: input.meetingId, title: roll.title }
    return work({
      ...access.value,
      tx,
      roll,
      audit: (action, after) => writeAudit(tx, actor, { eventId: input.eventId, action, subject, after }),
    })
  })
