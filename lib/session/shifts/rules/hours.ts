import { type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { instantOfField, type Zone } from "@/lib/kernel/zoned"

/** Two local times of a form. Refuses shift_hours_wrong. */
export function readHours(form: { readonly from: string; readonly to: string }, zone: Zone): Outcome<Interval> {
  const from = instantOfField(form.from, zone)
  const to = instantOfField(form.to, zone)
  return from && to && from < to
    ? accept({ from: toMinutes(from), to: toMinutes(to) })
    : refuse({ code: "shift_hours_wrong" })
}

/** More parts than any rota may have are not worked out. */
const MOST_PARTS = 10_000

/** Parts of this length. What is left over joins the last part if it is less than half a part. */
export function splitHours({ from, to }: Interval, minutes: number | null): Interval[] {
  const count = minutes ? Math.min(MOST_PARTS, Math.max(1, Math.round((to - from) / minutes))) : 1
  const startOf = (at: number): number => (at === count ? to : from + at * (minutes ?? 0))
  return Array.from({ length: count }, (_, at) => ({ from: startOf(at), to: startOf(at + 1) }))
}
