import type { Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import { leaveWords, sinceWords } from "@/lib/core/presence/rules/leave-words"
import { partOf, scopeOf } from "@/lib/core/presence/rules/scope"
import { groupedBy } from "@/lib/kernel/grouped"
import { clauses } from "@/lib/kernel/listed"
import { dayAndTime } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { decidePresence } from "../store/decide"
import { leaveApprovers, leaveMarks, mayApproveAlone } from "./marks"

type Request = {
  id: string
  eventId: string
  name: string
  answer: string
  reason: string
  substituteName: string
  saidById: string
  meetingId: string | null
  meeting: string | null
  startsAt: Date | null
  from: Date | null
  to: Date | null
  beginsAt: Date | null
}

/** Requests for leave or a substitute that this user can approve as they stand, and those that no user can: somebody has to enter who approved. */
export const waiting: Waiting = async (input) => {
  const eventIds = idsWhere(input.events, ({ membership }) => mayDecidePresence(input.actor, membership))
  if (eventIds.length === 0) return []
  const requests = await db().$queryRaw<Request[]>`
    SELECT said.id, pa."eventId", person.name, said.answer::text, said.reason, said."substituteName", said."saidById", said."meetingId",
      m.title AS meeting, said."from", said."to", said."beginsAt", coalesce(m."startsAt", said."from", (
        SELECT min("startsAt") FROM "Meeting" WHERE "eventId" = pa."eventId" AND "cancelledAt" IS NULL AND "endsAt" > ${input.now})) AS "startsAt"
    FROM "Presence" said JOIN "Participation" pa ON pa.id = said."participationId" JOIN "Person" person ON person.id = pa."personId"
      LEFT JOIN "Meeting" m ON m.id = said."meetingId"
    WHERE said.decision = 'PENDING' AND said."endedAt" IS NULL AND pa."eventId" = ANY(${eventIds})
    ORDER BY said."saidAt", said.id`
  const byEvent = [...groupedBy(requests, ({ eventId }) => eventId)]
  return (await Promise.all(byEvent.map(([eventId, rows]) => itemsOf(input, eventId, rows)))).flat()
}

async function itemsOf(input: WaitingInput, eventId: string, requests: readonly Request[]): Promise<WaitingItem[]> {
  const { actor, now, locale } = input
  const event = (await eventFor(actor, eventId))?.event
  if (!event) return []
  const marks = await leaveMarks(event)
  const t = wordsFor(locale, "notices")
  const mayApprove = (userId: string, { id, saidById }: Request): boolean =>
    mayApproveAlone(userId, event, saidById, marks.get(id))
  const approvers = requests.every((request) => mayApprove(actor.id, request)) ? [] : await leaveApprovers(eventId)
  const isNobodys = (request: Request): boolean =>
    !marks.get(request.id)?.awaitsHead && !approvers.some(({ id }) => mayApprove(id, request))
  const own = requests.filter((request) => mayApprove(actor.id, request) || isNobodys(request))
  return own.map((request) => {
    const isApprovable = mayApprove(actor.id, request)
    const { id, name, reason, substituteName: substitute } = request
    const scope = partOf(scopeOf(request))
    // The dates of a series have one title.
    const whole =
      isSmallMeeting(event) && request.startsAt
        ? dayAndTime(request.startsAt, event.zone, locale)
        : t("toDo.wholeEvent")
    const part = scope
      ? leaveWords(scope, request.meeting ?? "", t, event.zone, locale)
      : (sinceWords(request.beginsAt, t, event.zone, locale) ?? whole)
    const { late, unlisted } = marks.get(id) ?? {}
    return {
      code: "leave_to_decide",
      id,
      due: request.startsAt ?? eventIn(input.events, eventId).due,
      kind: t("toDo.leave"),
      sentence:
        request.answer === "SUBSTITUTE"
          ? t("toDo.asksSubstitute", { name, substitute })
          : t("toDo.asksLeave", { name, part }),
      detail: clauses(
        [reason && t("toDo.reason", { reason }), late ? t("toDo.late") : "", unlisted ? t("toDo.unlisted") : ""],
        locale,
      ),
      href: `/events/${eventId}/notices`,
      button: t(isApprovable ? "toDo.approve" : "toDo.open"),
      marks: "notices",
      eventId,
      ...(isApprovable && {
        press: {
          done: t("toDo.approved"),
          settle: () => decidePresence(actor, id, { decision: "APPROVED", note: "" }, now),
        },
      }),
    }
  })
}
