import { z } from "zod"
import { visibleEvents } from "@/lib/core/events/queries/list"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { COST_PARTS } from "@/lib/logistics/costs/schema"
import { db } from "@/lib/platform/db"
import { isApprovedLate, visitState } from "../rules/approval"
import { owedFenOf } from "../rules/costs"
import { APPROVAL_STATES, SIDES, VISIT_KINDS, type VisitKind, type VisitState } from "../schema"

export type VisitLine = {
  id: string
  title: string
  kind: VisitKind
  startsOn: string
  endsOn: string
  visitors: number
  handlerName: string
  state: VisitState
  approvedLate: boolean
  /** What the guests still owe after the settlement. Below 0, they have paid too much. */
  owedFen: number
}

const settledLines = z.array(z.object({ part: z.enum(COST_PARTS), fen: z.number() }))

const SETTLED = { costStatements: { some: { stage: "settlement" } } } satisfies Prisma.EventWhereInput
const CLOSED: Prisma.VisitWhereInput = { OR: [{ cancelledAt: { not: null } }, { event: SETTLED }] }

/** The actor's visits: the open ones by their first day, or the settled and cancelled ones, the latest first. */
export async function visitList(actor: Actor, which: "open" | "closed"): Promise<VisitLine[]> {
  const where = { event: visibleEvents(actor), AND: which === "open" ? { NOT: CLOSED } : CLOSED }
  const visiting = { where: { category: { in: [SIDES.guest, SIDES.deputy] } }, select: { id: true } }
  const rows = await db().visit.findMany({
    where,
    include: {
      event: {
        select: {
          title: true,
          startsOn: true,
          endsOn: true,
          zone: true,
          participations: visiting,
          visitApproval: { select: { state: true, decidedAt: true } },
          costStatements: { where: { stage: "settlement" }, select: { lines: { select: { part: true, fen: true } } } },
        },
      },
    },
    orderBy: [{ event: { startsOn: which === "open" ? "asc" : "desc" } }, { eventId: "asc" }],
  })
  return rows.map(({ eventId: id, kind, handlerName, cancelledAt, event }): VisitLine => {
    const { title, startsOn, endsOn, participations, visitApproval, costStatements } = event
    const approval = z.enum(APPROVAL_STATES).optional().parse(visitApproval?.state)
    const state = visitState({ cancelled: cancelledAt !== null, settled: costStatements.length > 0, approval })
    const visitors = participations.length
    const approvedLate = isApprovedLate(visitApproval, event)
    return {
      id,
      title,
      kind: z.enum(VISIT_KINDS).parse(kind),
      startsOn,
      endsOn,
      visitors,
      handlerName,
      state,
      approvedLate,
      owedFen: owedFenOf(settledLines.parse(costStatements[0]?.lines ?? [])),
    }
  })
}
