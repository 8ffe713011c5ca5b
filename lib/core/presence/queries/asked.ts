import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor, DelegateActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayReadPresence, withheldReasons } from "../policy"
import { type PresenceScope, scopeOf } from "../rules/scope"
import type { DecisionState, GivenAnswer } from "../schema"
import { barredAbsences } from "./bars"

/** Somebody's request to be away from the event or a part of it, and what was decided. */
export type Asked = {
  id: string
  scope: PresenceScope
  answer: Exclude<GivenAnswer, "ATTEND">
  reason: string
  decision: Exclude<DecisionState, null>
  decisionNote: string
  /** Only if it began in the course of its scope. */
  beginsAt: Date | null
  /** Set if it is no request, but a place on the event's waiting list. */
  waitingSince?: Date | null
}
/**
 * As the office sees it. `title`: of the meeting, or of the notice that asked for something else than coming to the event
 * (then without a scope); "" for other scopes.
 */
export type AskedBy = Omit<Asked, "scope"> & {
  scope: PresenceScope | null
  participationId: string
  name: string
  groupName: string
  title: string
  substituteName: string
  substitutePost: string
  saidAt: Date
  /** Who entered it, and may not decide on it where a second person has to. */
  saidById: string
}

const ABSENCES = { endedAt: null, answer: { not: "ATTEND" as const } }
const BY_TIME = [{ saidAt: "asc" as const }, { id: "asc" as const }]

type Row = Omit<Asked, "scope" | "answer" | "decision"> & {
  meetingId: string | null
  from: Date | null
  to: Date | null
  answer: GivenAnswer
  decision: DecisionState
}

/** An absence, from its row. Null for a row that says that somebody comes. */
function askedOf(row: Row): Asked | null {
  const { id, answer, decision, reason, decisionNote, beginsAt, waitingSince } = row
  if (answer === "ATTEND" || decision === null) return null
  return {
    id,
    scope: scopeOf(row),
    answer,
    reason,
    decision,
    decisionNote,
    beginsAt,
    ...(waitingSince && { waitingSince }),
  }
}

/** The delegate's own requests, oldest first. */
export async function ownRequests({ participationId }: DelegateActor): Promise<Asked[]> {
  const rows = await db().presence.findMany({
    where: { participationId, noticeId: null, ...ABSENCES },
    orderBy: BY_TIME,
  })
  const barred = rows.length === 0 ? null : await barredAbsences({ participationIds: [participationId] })
  return rows.filter(({ id }) => !barred?.has(id)).flatMap((row) => askedOf(row) ?? [])
}

/** All requests for leave and substitutes in an event, oldest first. Null when the actor may not see them. */
export async function askedIn(actor: Actor, eventId: string): Promise<AskedBy[] | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadPresence(actor)) return null
  const rows = await db().presence.findMany({
    where: { participation: { eventId }, ...ABSENCES, waitingSince: null },
    include: {
      meeting: { select: { title: true } },
      notice: { select: { title: true } },
      participation: { select: { person: { select: { name: true } }, group: { select: { name: true } } } },
    },
    orderBy: BY_TIME,
  })
  const withheld = withheldReasons(actor, access.membership)
  const barred = await barredAbsences({ eventIds: [eventId] })
  return rows.flatMap((row) => {
    const asked = askedOf(row)
    if (!asked || barred.has(row.id)) return []
    const { participationId, substituteName, substitutePost, saidAt, saidById, participation, meeting, notice } = row
    const who = { participationId, name: participation.person.name, groupName: participation.group?.name ?? "" }
    const about = notice ? { scope: null, title: notice.title } : { scope: asked.scope, title: meeting?.title ?? "" }
    return [{ ...asked, ...who, ...about, substituteName, substitutePost, saidAt, saidById, ...withheld }]
  })
}
