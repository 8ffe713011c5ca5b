import { isRestricted } from "@/lib/core/events/queries/sharing"
import { eventSettings } from "@/lib/core/events/schema"
import { pickCall, pickItem } from "@/lib/core/meetings/rules/item-calls"
import { toMinutes } from "@/lib/kernel/interval"
import { filledJoinDetails } from "@/lib/kernel/joining/details"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { KEY_TASK_KINDS } from "@/lib/session/tasks/schema"
import { loadUnitPlaceIds } from "@/lib/workflows/placeholders/queries/places"
import { inFormOrder } from "../rules/form-order"
import type { MeetingCopy } from "../schema/step"

async function loadChart(tx: Tx, meetingId: string): Promise<MeetingCopy["chart"]> {
  const plan = await tx.seatingPlan.findUnique({ where: { meetingId } })
  if (!plan) return null
  const seats = await tx.seatAssignment.findMany({
    where: { planId: plan.id },
    select: { participationId: true, seatId: true, locked: true, reason: true },
    orderBy: { participationId: "asc" },
  })
  // Prisma's JSON type also allows undefined values, which the database never returns.
  const layout = plan.layout === null ? {} : { layout: plan.layout }
  return { ...pick(plan, ["hallId", "settings", "constraints"]), ...layout, seats } as MeetingCopy["chart"]
}

/** A small meeting as this transaction has it. Callers check permissions. */
export async function loadMeetingCopy(tx: Tx, meetingId: string): Promise<MeetingCopy> {
  const meeting = await tx.meeting.findUniqueOrThrow({ where: { id: meetingId } })
  const { eventId } = meeting
  const { settings } = await tx.event.findUniqueOrThrow({ where: { id: eventId }, select: { settings: true } })
  const listed = await tx.participation.findMany({
    where: { eventId, category: { in: ["DEPUTY", "OBSERVER", "INVITED"] }, standsForId: null },
    orderBy: { id: "asc" },
  })
  const onlineIds = listed.filter(({ attendsOnline }) => attendsOnline).map(({ personId }) => personId)
  const scopes = await tx.meetingScope.findMany({ where: { meetingId }, orderBy: { participationId: "asc" } })
  return {
    ...pick(meeting, ["title", "roomId", "note"]),
    ...pick(eventSettings.parse(settings), ["contactName", "contactPhone"]),
    ...filledJoinDetails(meeting),
    ...(onlineIds.length > 0 && { onlineIds }),
    cancelled: meeting.cancelledAt !== null,
    from: meeting.startsAt && toMinutes(meeting.startsAt),
    to: meeting.endsAt && toMinutes(meeting.endsAt),
    restricted: await isRestricted(eventId, tx),
    people: inFormOrder(listed, await loadUnitPlaceIds(eventId, tx)).map(({ id, personId, category }) => ({
      id,
      personId,
      part: category === "DEPUTY" ? "DEPUTY" : "OBSERVER",
    })),
    chairId: scopes.find(({ role, participationId }) => role === "CHAIR" && participationId)?.participationId ?? null,
    agenda: (await tx.agendaItem.findMany({ where: { meetingId }, orderBy: { position: "asc" } })).map(pickItem),
    calls: scopes.flatMap(({ participationId, ...scope }) => {
      const call = pickCall(scope)
      return call && participationId ? [{ participationId, ...call }] : []
    }),
    keyTasks: await tx.task.findMany({
      where: { meetingId, kind: { in: [...KEY_TASK_KINDS] }, oneOff: false },
      select: { id: true, ownerId: true },
      orderBy: { id: "asc" },
    }),
    chart: await loadChart(tx, meetingId),
  }
}
