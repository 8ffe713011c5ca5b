import type { PlanSnapshot } from "../schema"

/** Somebody with the median number of sessions, among those who have no role and miss nothing. Otherwise the first person. */
export function typicalAttendee({ people, meetings }: PlanSnapshot): PlanSnapshot["people"][number] | undefined {
  const counts = new Map<string, number>()
  for (const id of meetings.flatMap(({ attend }) => attend)) counts.set(id, (counts.get(id) ?? 0) + 1)
  for (const { chair, speak, serve, away = [] } of meetings)
    for (const id of [...chair, ...speak, ...serve, ...away.map(({ participationId }) => participationId)])
      counts.delete(id)
  const attendees = people
    .filter(({ id, category }) => counts.has(id) && category !== "STAFF")
    .sort((a, b) => (counts.get(a.id) ?? 0) - (counts.get(b.id) ?? 0))
  return attendees[Math.floor(attendees.length / 2)] ?? people[0]
}
