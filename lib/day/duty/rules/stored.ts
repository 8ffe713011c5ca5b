import { z } from "zod"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { DUTY_ROLES, type Shift } from "../schema"
import { type DutyCalendar, slotOf } from "./slots"

export const roleOf = z.enum(DUTY_ROLES).parse

type Span = { readonly startsAt: Date; readonly endsAt: Date }
/** A shift as the database and an event file hold it. */
type ShiftRow = Omit<Shift, keyof ReturnType<typeof slotOf> | "role" | "takenAt"> &
  Span & { readonly role: string; readonly takenAt: Date | null }

/** Converts a stored shift to the form the rules use. */
export const shiftOfRow = ({ startsAt, endsAt, takenAt, role, ...row }: ShiftRow, calendar: DutyCalendar): Shift => ({
  ...pick(row, ["id", "holderId", "plannedAs", "swapWithId", "swapped", "note", "incidentIds", "revision"]),
  ...slotOf({ from: toMinutes(startsAt), to: toMinutes(endsAt) }, calendar),
  role: roleOf(role),
  takenAt: takenAt && toMinutes(takenAt),
})
