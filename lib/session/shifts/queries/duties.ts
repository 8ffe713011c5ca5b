import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { DutiesAt } from "@/lib/session/tasks/queries/notebooks"
import type { TimedDuty } from "@/lib/session/tasks/rules/papers"
import { isLive } from "../rules/conflicts"
import type { Rota } from "../schema"
import { holderIdsOf, loadShifts } from "./rota"

/** The shifts of a rota that has been sent, and the published meetings with their staff. Callers check permissions. */
export async function loadTimedDuties(eventId: string): Promise<DutiesAt> {
  const [rota, published] = await Promise.all([loadShifts(eventId), latestPublished(db(), eventId)])
  return (when) => listDuties(rota, published?.snapshot, when)
}

function listDuties(rota: Rota, plan: PlanSnapshot | undefined, { now, locale }: PrintMoment): TimedDuty[] {
  const t = wordsFor(locale, "shifts")
  const shifts = rota.shifts
    .filter((shift) => rota.isSent && isLive(shift, toMinutes(now)))
    .map((shift) => ({
      ids: holderIdsOf([shift]),
      from: fromMinutes(shift.from),
      to: fromMinutes(shift.to),
      lines: [t("own.title", { post: shift.post }), shift.place, shift.instructions],
    }))
  const { meetings = [], rooms = [] } = plan ?? {}
  const served = meetings.flatMap(({ title, startsAt, endsAt, roomId, cancelled, serve, away = [] }) => {
    if (cancelled || !startsAt || !endsAt || new Date(endsAt) <= now) return []
    const room = rooms.find(({ id }) => id === roomId)
    return {
      ids: serve.filter((id) => away.every(({ participationId }) => participationId !== id)),
      from: new Date(startsAt),
      to: new Date(endsAt),
      lines: [title, room ? roomTitle(room) : ""],
    }
  })
  return [...shifts, ...served]
}
