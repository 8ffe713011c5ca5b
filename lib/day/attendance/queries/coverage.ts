import type { Cover, CoverageColumn, CoverageInput, Covered } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { ListFacts } from "@/lib/core/people/checks"
import type { Participant } from "@/lib/core/people/schema"
import { byId } from "@/lib/kernel/tables/rows"
import { wordsFor } from "@/lib/platform/messages"
import { type DayFacts, hasCurrentBadge } from "../checks"
import { asWearers } from "../rules/badges"

const say = wordsOf("coverage")
type Facts = {
  readonly list: ListFacts
  readonly day: DayFacts
  readonly participants: readonly Participant[]
  readonly meetings: readonly MeetingPlan[]
}

/** An event of which no badge was printed uses none. */
function read({ event, locale }: CoverageInput, { list, day, participants, meetings }: Facts): Covered {
  const { badges } = list
  const people = byId(Object.keys(badges).length > 0 ? asWearers(participants, meetings, event) : [])
  const coverOf = (id: string): Cover => {
    const person = people.get(id)
    return !person ? "none" : hasCurrentBadge(person, list, day) ? "has" : "hole"
  }
  const t = wordsFor(locale, "coverage")
  return {
    coverOf,
    textOf: (id) => t(coverOf(id) === "has" ? "printed" : id in badges ? "outdated" : "unprinted"),
    fillings: (id) => [
      {
        key: "print",
        words: say((words) => words("badge.print")),
        paper: `/api/events/${event.id}/documents/attendance?paper=badges&person=${id}`,
      },
    ],
  }
}

export const coverage: readonly CoverageColumn[] = [
  {
    key: "badge",
    order: 40,
    area: "checkIn",
    page: "attendance",
    label: (locale) => wordsFor(locale, "coverage")("badge.label"),
    read,
  },
]
