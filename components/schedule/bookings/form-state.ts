import type { RoomDto } from "@/lib/core/venues/schema"
import { formTime, isEarlierTime } from "@/lib/kernel/clock-change"
import { fromMinutes, type Interval, interval, toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf, instantOf, type Zone } from "@/lib/kernel/zoned"
import type { Repeat } from "@/lib/schedule/bookings/rules/repeat"
import type { BookingDto } from "@/lib/schedule/bookings/schema"
import type { NamedPerson } from "./people-field"

/** The values of the booking form. */
export type BookingForm = {
  title: string
  roomId: string
  day: string
  from: string
  to: string
  endDay: string
  layout: string
  expected: string
  equipment: readonly string[]
  note: string
  confidential: boolean
  people: readonly NamedPerson[]
  repeat: Repeat | null
}

export const emptyForm = (given: Pick<BookingForm, "roomId" | "day" | "from" | "to">): BookingForm => ({
  title: "",
  endDay: "",
  layout: "",
  expected: "",
  equipment: [],
  note: "",
  confidential: false,
  people: [],
  repeat: null,
  ...given,
})

/** The form values of an existing booking. */
export function formOf(booking: BookingDto, zone: Zone): BookingForm {
  const from = fromMinutes(booking.from)
  const to = fromMinutes(booking.to)
  const day = dayOf(from, zone)
  const last = dayOf(to, zone)
  return {
    title: booking.title,
    roomId: booking.roomId,
    day,
    from: formTime(from, zone),
    to: formTime(to, zone),
    endDay: last === day ? "" : last,
    layout: booking.layout,
    expected: booking.expected > 0 ? String(booking.expected) : "",
    equipment: booking.equipment,
    note: booking.note,
    confidential: booking.confidential,
    people: booking.people,
    repeat: null,
  }
}

/** The expected number of people: as typed, or the number of people named. Null when invalid. */
export function expectedOf({ expected, people }: BookingForm): number | null {
  if (expected.trim() === "") return people.length
  const number = Number(expected)
  return Number.isInteger(number) && number >= 0 && number <= 100_000 ? number : null
}

/** The values as the actions expect them; null while any value is invalid. */
export function fieldsOf(form: BookingForm) {
  const expected = expectedOf(form)
  const { day, from, to, endDay } = form
  const right = day !== "" && from !== "" && to !== "" && (endDay > day || isEarlierTime(from, to))
  if (form.roomId === "" || !right || expected === null) return null
  return {
    roomId: form.roomId,
    title: form.title.trim(),
    note: form.note,
    layout: form.layout,
    expected: form.expected.trim() === "" ? 0 : expected,
    equipment: [...form.equipment],
    day,
    from,
    to,
    endDay: endDay > day ? endDay : "",
    confidential: form.confidential,
    people: form.people.map(({ personId, required }) => ({ personId, required })),
  }
}

/** The requested time, in minutes since the epoch; null while the form has none. */
export function slotOf({ day, from, to, endDay }: BookingForm, zone: Zone): Interval | null {
  const start = instantOf(day, from, zone)
  const end = instantOf(endDay > day ? endDay : day, to, zone)
  return start && end ? interval(toMinutes(start), toMinutes(end)) : null
}

export type FormFields = NonNullable<ReturnType<typeof fieldsOf>>

export type Misfit = { code: "tooSmall" | "noLayout" | "lacking"; values: Record<string, string | number> }

/** Why the room does not suit the form, as codes with data: too many people, a missing layout or equipment. */
export function misfits(form: BookingForm, room: RoomDto | undefined, locale: Locale): Misfit[] {
  if (!room) return []
  const layout = room.layouts.find((candidate) => candidate.layout === form.layout)
  const seats = layout?.capacity ?? room.capacity
  const expected = expectedOf(form) ?? 0
  const lacking = form.equipment.filter((thing) => !room.equipment.includes(thing))
  return [
    ...(expected > seats ? [{ code: "tooSmall" as const, values: { seats, expected } }] : []),
    ...(form.layout !== "" && !layout ? [{ code: "noLayout" as const, values: { layout: form.layout } }] : []),
    ...(lacking.length > 0 ? [{ code: "lacking" as const, values: { equipment: listed(lacking, locale) } }] : []),
  ]
}
