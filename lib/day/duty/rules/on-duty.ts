import type { Say } from "next-intl"
import { fingerprint } from "@/lib/kernel/fingerprint"
import type { DutyRole, Shift } from "../schema"
import { DUTY_ROLES } from "../schema"
import { PAUSE } from "./gaps"

/** Minutes before its start from which a shift can be taken over, and after it from which it rings. */
export const EARLY = 60
export const RINGS_AFTER = 5

/**
 * Who has a role now. `held`: the shift that was taken over last; it outlasts its end until the next is taken, unless the roster
 * stops for a day or more. `due`: the shifts that can be taken over. `late`: one that should have been.
 */
export function dutyNow<S extends Pick<Shift, "role" | "from" | "to" | "takenAt">>(
  shifts: readonly S[],
  role: DutyRole,
  now: number,
) {
  const own = shifts.filter((shift) => shift.role === role)
  const at = own.findLastIndex(({ takenAt }) => takenAt !== null)
  const later = own.slice(at + 1)
  const reach = later.reduce((end, { from, to }) => (from - end < PAUSE ? to : end), own[at]?.to ?? 0)
  const waiting = later.filter(({ from, to }) => from - EARLY <= now && now < to)
  return {
    held: now < reach ? own[at] : undefined,
    due: waiting,
    next: later.find(({ to }) => to > now),
    late: waiting.find(({ from }) => from + RINGS_AFTER <= now),
  }
}

/** Whom to tell now: in each role whoever has it, and whoever should. */
export const dutyPeople = (shifts: readonly Shift[], now: number, roles: readonly DutyRole[] = DUTY_ROLES): string[] =>
  roles.flatMap((role) => {
    const { held, next } = dutyNow(shifts, role, now)
    return [held, next && next.from <= now ? next : undefined].flatMap((shift) => shift?.holderId ?? [])
  })

/** Identifies what somebody is shown when they take over. */
export const handOverSeen = (shift: Shift | undefined, incidents: readonly { id: string }[]): string =>
  fingerprint(JSON.stringify([shift?.id, shift?.note, incidents.map(({ id }) => id)]))

/** What is handed over, as labels and values. */
export const handOverRows = (
  shift: Shift | undefined,
  incidents: readonly { title: string; place: string }[],
  t: Say<"duty">,
): [string, string][] => [
  [t("note"), shift?.note || t("none")],
  [t("openIncidents"), incidents.map(({ title, place }) => `${title} · ${place}`).join("\n") || t("none")],
]
