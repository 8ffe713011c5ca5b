import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { sortedBy } from "@/lib/kernel/tables/rows"
import { POST_ROLE, type RotaShift } from "../schema"

const PLAIN = ["id", "post", "place", "instructions", "needed", "inMeetingRoom", "opensDesk", "cancelled"] as const
type Instant = Date | string

/** A shift as the database and an event file hold it. */
type ShiftRow = Pick<RotaShift, (typeof PLAIN)[number]> & {
  readonly role: string
  readonly startsAt: Instant
  readonly endsAt: Instant
  readonly meetingId: string | null
  readonly meetingStartsAt: Instant | null
  readonly meetingEndsAt: Instant | null
  readonly revision?: number
}
type HolderRow = { readonly shiftId: string; readonly participationId: string; readonly confirmedAt: Instant | null }

const minutesOf = (instant: Instant): number => toMinutes(new Date(instant))

export const earliestFirst = (shifts: readonly RotaShift[]): RotaShift[] =>
  sortedBy(shifts, ({ from, to, post, id }) => [from, to, post, id])

/** The rota's shifts among these rows, earliest first. */
export function readRotaShifts(rows: readonly ShiftRow[], holderRows: readonly HolderRow[]): RotaShift[] {
  const holders = groupedBy(holderRows, ({ shiftId }) => shiftId)
  const shifts = rows
    .filter(({ role }) => role === POST_ROLE)
    .map((row): RotaShift => {
      const { meetingId: id, meetingStartsAt: from, meetingEndsAt: to } = row
      return {
        ...pick(row, PLAIN),
        from: minutesOf(row.startsAt),
        to: minutesOf(row.endsAt),
        meeting: id && from && to ? { id, from: minutesOf(from), to: minutesOf(to) } : null,
        revision: row.revision ?? 0,
        holders: sortedBy(holders.get(row.id) ?? [], ({ participationId }) => [participationId]).map(
          ({ participationId, confirmedAt }) => ({ id: participationId, confirmed: confirmedAt !== null }),
        ),
      }
    })
  return earliestFirst(shifts)
}

export type ShiftColumns = Pick<RotaShift, (typeof PLAIN)[number]> &
  Record<"startsAt" | "endsAt", Date> &
  Record<"meetingStartsAt" | "meetingEndsAt", Date | null> & { meetingId: string | null }

/** The columns that hold a shift. */
export const shiftColumns = (shift: RotaShift): ShiftColumns => ({
  ...pick(shift, PLAIN),
  startsAt: fromMinutes(shift.from),
  endsAt: fromMinutes(shift.to),
  meetingId: shift.meeting?.id ?? null,
  meetingStartsAt: shift.meeting && fromMinutes(shift.meeting.from),
  meetingEndsAt: shift.meeting && fromMinutes(shift.meeting.to),
})
