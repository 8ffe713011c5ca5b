import { type AuditRecord, writeAudit } from "@/lib/core/audit/store"
import type { Membership } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import { type Minutes, Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayWriteMinutes } from "../policy"
import { type MinutesPageData, minutesAccess, minutesPageData } from "../queries/minutes"

export type AtMinutes = MinutesPageData & {
  readonly tx: Tx
  readonly audit: (action: string, change?: Pick<AuditRecord, "before" | "after">) => Promise<void>
}
export type InMinutes = AtMinutes & { readonly row: NonNullable<MinutesPageData["row"]> }
type May = (actor: Actor, membership: Membership) => boolean

export const minutesRecord = (
  action: string,
  meeting: { id: string; eventId: string; title: string },
): AuditRecord => ({
  eventId: meeting.eventId,
  action: `minutes.${action}`,
  subject: { kind: "minutes", id: meeting.id, title: meeting.title },
})

/** Runs `work` in one transaction, with the event locked. Refusals: no_such_meeting, and those of `lockForDay`. */
export const atMinutes = <T>(
  actor: Actor,
  meetingId: string,
  now: Date,
  may: May,
  work: (pageData: AtMinutes) => Promise<Outcome<T>>,
) =>
  inTransaction<Outcome<T>>(async (tx) => {
    const seen = await minutesAccess(actor, meetingId, tx)
    if (!seen) return refuse({ code: "no_such_meeting" })
    const access = await lockForDay(tx, actor, seen.event.id, may)
    if (!access.ok) return access
    const pageData = await minutesPageData(tx, access.value, meetingId, now)
    if (!pageData) return refuse({ code: "no_such_meeting" })
    const audit: AtMinutes["audit"] = (action, change) =>
      writeAudit(tx, actor, { ...minutesRecord(action, pageData.meeting), ...change })
    return work({ ...pageData, tx, audit })
  })

/** The same for minutes that have been begun. Refuses no_such_minutes too. */
export const inMinutes = <T>(
  actor: Actor,
  meetingId: string,
  now: Date,
  may: May,
  work: (pageData: InMinutes) => Promise<Outcome<T>>,
) =>
  atMinutes<T>(actor, meetingId, now, may, async ({ row, ...pageData }) =>
    row ? work({ ...pageData, row }) : refuse({ code: "no_such_minutes" }),
  )

/** Takes the signature away. The number stays. */
export async function unsign(tx: Tx, { letterId }: Pick<Minutes, "letterId">): Promise<boolean> {
  const where = { id: letterId ?? "", signedAt: { not: null } }
  return (await tx.letter.updateMany({ where, data: { signedBy: "", signedAt: null, paper: Prisma.DbNull } })).count > 0
}

/** Notes that the actor has changed the minutes, which have to be signed anew. `typed`: only the text of items has changed. */
export async function noteChange(tx: Tx, actor: Actor, minutes: Minutes, typed = false): Promise<void> {
  const wasSigned = await unsign(tx, minutes)
  const data = {
    authorIds: [...new Set([...minutes.authorIds, actorId(actor)])],
    revision: { increment: 1 },
    outline: { increment: typed && !wasSigned ? 0 : 1 },
  }
  await tx.minutes.update({ where: { id: minutes.id }, data })
}

/** Runs a change by a writer. `work` answers whether it changed anything. Refuses minutes_issued too. */
export const changeMinutes = (
  actor: Actor,
  meetingId: string,
  now: Date,
  work: (pageData: InMinutes) => Promise<Outcome<boolean>>,
) =>
  inMinutes(actor, meetingId, now, mayWriteMinutes, async (pageData) => {
    if (pageData.stage === "issued") return refuse({ code: "minutes_issued" })
    const changed = await work(pageData)
    if (changed.ok && changed.value) await noteChange(pageData.tx, actor, pageData.row)
    return changed
  })
