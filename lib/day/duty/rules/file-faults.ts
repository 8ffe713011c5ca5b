import { POST_ROLE } from "@/lib/session/shifts/schema"

type StoredShift = { readonly role: string; readonly startsAt: string; readonly endsAt: string }

/** The first shift without length, or that begins before the last one of its role has ended. */
export function dutyFaults({ DutyShift: shifts }: { DutyShift: readonly StoredShift[] }): Record<string, number> {
  const ends = new Map<string, number>()
  const wrong = [...shifts]
    .sort((a, b) => Date.parse(a.startsAt) - Date.parse(b.startsAt))
    .find(({ role, startsAt, endsAt }) => {
      const from = Date.parse(startsAt)
      const free = ends.get(role) ?? from
      ends.set(role, Date.parse(endsAt))
      return from >= Date.parse(endsAt) || (role !== POST_ROLE && from < free)
    })
  return { "DutyShift.#.startsAt": wrong ? shifts.indexOf(wrong) : -1 }
}
