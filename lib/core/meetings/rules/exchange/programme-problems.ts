import { fromMinutes } from "@/lib/kernel/interval"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import { dayOf } from "@/lib/kernel/zoned"
import { LONGEST_DESCRIPTION, LONGEST_TRACK } from "../../schema"
import type { matchPeople } from "./match-people"
import type { ProgrammeMeeting } from "./programme"

export const LIMITS = {
  title: 200,
  kind: 40,
  note: 2000,
  words: 500,
  track: LONGEST_TRACK,
  description: LONGEST_DESCRIPTION,
} as const

/** The warnings about one meeting of an imported programme. */
export function problemsOf(
  incoming: ProgrammeMeeting,
  people: ReturnType<typeof matchPeople>,
  event: { startsOn: string; endsOn: string; zone: string },
): CellProblem[] {
  const problems: CellProblem[] = []
  const warn = (field: string, code: string, data: CellProblem["data"] = {}): void => {
    problems.push({ field, code, severity: "warning", data })
  }
  const day = dayOf(fromMinutes(incoming.from), event.zone)
  if (day < event.startsOn || day > event.endsOn) warn("day", "outside_event", { day })
  for (const field of ["title", "track", "description", "note"] as const)
    if (incoming[field].length > LIMITS[field]) warn(field, "text_shortened", { limit: LIMITS[field] })
  if (people.unknown.length > 0) warn("scope", "people_as_words", { words: { list: people.unknown } })
  for (const { name, count } of people.ambiguous) warn("scope", "scope_ambiguous", { name, count })
  return problems
}
