import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { mayRunEvent } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import { schedulePart } from "../queries/arrangements"
import { visitOf } from "../queries/visit"
import type { Visit } from "../schema"

type Change = { before?: Prisma.InputJsonValue | null; after?: Prisma.InputJsonValue | null }
export type OpenVisit = Writing & {
  readonly visit: Visit
  /** Writes an audit row about the visit. */
  readonly audit: (action: string, change?: Change) => Promise<void>
}

type Options = { may?: (actor: Actor, membership: Membership) => boolean; evenCancelled?: boolean }

/**
 * Runs `work` on a visit in one transaction, and tells those whose part it changes. Refusals: no_such_event, not_allowed,
 * event_archived, costs_settled, visit_cancelled.
 */
export const inVisit = (
  actor: UserActor,
  eventId: string,
  now: Date,
  work: (open: OpenVisit) => Promise<Outcome<unknown>>,
  { may = mayRunEvent, evenCancelled = false }: Options = {},
): Promise<Outcome<null>> =>
  ledgerTransaction(async (tx): Promise<Outcome<null>> => {
    const access = await lockForDay(tx, actor, eventId, may)
    if (!access.ok) return access
    const { event } = access.value
    const visit = await visitOf(event, tx)
    if (!visit) return refuse({ code: "no_such_event" })
    if (visit.state === "settled") return refuse({ code: "costs_settled" })
    if (visit.state === "cancelled" && !evenCancelled) return refuse({ code: "visit_cancelled" })
    keepNoSteps(tx)
    const subject = { kind: "visit", id: eventId, title: event.title }
    const audit: OpenVisit["audit"] = (action, change) => writeAudit(tx, actor, { eventId, action, subject, ...change })
    const open = { tx, actor, event, now, visit, audit }
    const done = await withDifferencesTold(open, schedulePart, () => work(open))
    return done.ok ? accept(null) : done
  })
