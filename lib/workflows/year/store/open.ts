import type { AuditRecord } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { mayPlanYear } from "../policy"
import { lineAmongOthers } from "../queries/lines"
import type { Line, StandingLine } from "../schema"

export const lineSubject = ({ id, title }: Pick<Line, "id" | "title">): AuditRecord["subject"] => ({
  kind: "yearLine",
  id,
  title,
})

export const lockPlans = (tx: Tx): Promise<number> =>
  tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended('year plans', 0))`

/** Every write to the plans runs here, in one transaction. Their writers take turns. Refuses not_allowed. */
export const onPlans = <T>(actor: Actor, work: (tx: Tx) => Promise<Outcome<T>>) =>
  inTransaction<Outcome<T>>(async (tx) => {
    if (!mayPlanYear(actor)) return refuse({ code: "not_allowed" })
    await lockPlans(tx)
    return work(tx)
  })

/** `onPlans` for one line as it stands. Refuses no_such_line. */
export const onLine = <T>(
  actor: Actor,
  lineId: string,
  now: Date,
  work: (tx: Tx, line: StandingLine) => Promise<Outcome<T>>,
) =>
  onPlans<T>(actor, async (tx) => {
    const found = await lineAmongOthers(actor, lineId, now, tx)
    return found ? work(tx, found.line) : refuse({ code: "no_such_line" })
  })
