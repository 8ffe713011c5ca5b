import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { Prisma } from "@/lib/generated/prisma/client"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { wordsFor } from "@/lib/platform/messages"
import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { rowVersions } from "@/lib/session/itineraries/queries/own-state"
import { compareShifts, rotaArrangements, shiftArrangement } from "../rules/arrangements"
import { hasHolder, isLive, shiftStamp } from "../rules/conflicts"
import type { RotaShift } from "../schema"
import { holderIdsOf, loadShifts } from "./rota"

/** So many of the others on a shift are named. */
const NAMED = 4

function shiftLine(shift: RotaShift, readerId: string, names: ReadonlyMap<string, string>): PersonLine {
  const { id, post, place, from, to, holders, instructions } = shift
  const others = holders.filter((holder) => holder.id !== readerId).map((holder) => names.get(holder.id) ?? "")
  const isConfirmed = holders.some((holder) => holder.id === readerId && holder.confirmed)
  const values = {
    post,
    place: place || "none",
    from: { dayAndTime: from },
    to: { dayAndTime: to },
    others: { list: others.slice(0, NAMED) },
    count: others.length,
    more: Math.max(0, others.length - NAMED),
  }
  return {
    at: from,
    section: "next",
    urgency: "planned",
    sentence: { key: "personLines.shift", values },
    brief: { key: "personLines.brief", values },
    path: `/tasks#work-${id}`,
    work: { kind: "shift", id, isConfirmed, seen: shiftStamp([shift]), instructions },
  }
}

const calendarEntryOf =
  ({ id, revision, from, to, post, place, instructions, cancelled }: RotaShift): Arrangement["calendarEntry"] =>
  (locale) => ({
    uid: `shift-${id}@huiwu`,
    sequence: revision,
    start: fromMinutes(from),
    end: fromMinutes(to),
    alarmMinutes: 30,
    title: wordsFor(locale, "shifts")("own.title", { post }),
    place,
    text: instructions,
    kind: wordsFor(locale, "shifts")("title"),
    cancelled,
  })

/** Each person's shifts, once the rota has been sent. */
export const schedulePart: SchedulePart = {
  noun: "shifts",
  isInCalendar: true,
  comparison: compareShifts,
  stamp: () => Prisma.sql`
    SELECT concat_ws(' ', shift.xmin, ${rowVersions("ShiftHolder", '"shiftId" = shift.id')}, ${rowVersions("Rota", '"eventId" = e.id')})
    FROM "ShiftHolder" holder JOIN "DutyShift" shift ON shift.id = holder."shiftId" WHERE holder."participationId" = place.id`,
  async read({ tx, event, now, only }) {
    const rota = await loadShifts(event.id, tx, only)
    if (!only || !rota.isSent) return rotaArrangements(rota, now)
    const holders = await participantsOf(event.id, tx, holderIdsOf(rota.shifts))
    const names = new Map(holders.map(({ id, name }) => [id, name]))
    const shownTo = (id: string, shift: RotaShift): Arrangement => ({
      ...shiftArrangement(shift),
      calendarEntry: calendarEntryOf(shift),
      ...(isLive(shift, toMinutes(now)) ? { line: shiftLine(shift, id, names) } : { isSilent: true }),
    })
    return new Map(
      only.map((id) => [id, rota.shifts.filter((shift) => hasHolder(shift, id)).map((shift) => shownTo(id, shift))]),
    )
  },
}
