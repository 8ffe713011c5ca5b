import type { Cover, CoverageColumn, CoverageInput, Covered } from "@/lib/core/contracts/coverage"
import { wordsOf } from "@/lib/core/contracts/words"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { meetingsOnDay } from "@/lib/core/meetings/rules/on-day"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { wordsFor } from "@/lib/platform/messages"
import type { SeatingFacts } from "@/lib/seating/facts"
import type { PaperFacts } from "../checks"
import { printedRecords } from "./prints"
import { staleMeetings } from "./stale-prints"

const say = wordsOf("coverage")
type Facts = PlanPart & SeatingFacts & { readonly papers: PaperFacts }

/** Those on a rostrum need a name card, and so does everybody in a part of a hall whose cards were printed. */
async function read({ event, locale, day, now }: CoverageInput, { plan, stages, papers }: Facts): Promise<Covered> {
  const meetings = meetingsOnDay(plan.meetings, day)
  const shown = new Set(meetings.map(({ id }) => id))
  const toCome = new Set(meetings.flatMap(({ id, to }) => (to > toMinutes(now) ? id : [])))
  // Once all are over, what was never printed still gets no tick.
  const counted = toCome.size > 0 ? toCome : shown
  const [records, stale] =
    papers.withCards.length > 0 ? await Promise.all([printedRecords(event.id), staleMeetings(event)]) : [[], []]
  const printed = new Set(
    records.flatMap(({ meetingId, contents }) =>
      contents?.kind === "cards" && shown.has(meetingId ?? "") ? contents.cards.map(({ id }) => id) : [],
    ),
  )
  const unprinted = new Set(
    stages.flatMap(({ meetingId, rostrum }) =>
      counted.has(meetingId) && !papers.withCards.includes(meetingId) ? rostrum.map(({ id }) => id) : [],
    ),
  )
  for (const { meetingId, id } of papers.withoutCard) if (counted.has(meetingId)) unprinted.add(id)
  const missing = groupedBy(
    stale.flatMap(({ meetingId, title, cards }) =>
      counted.has(meetingId) ? cards.print.map(({ card }) => ({ id: card.id, meetingId, title })) : [],
    ),
    ({ id }) => id,
  )
  const coverOf = (id: string): Cover =>
    missing.has(id) && toCome.size > 0
      ? "hole"
      : missing.has(id) || unprinted.has(id)
        ? "waiting"
        : printed.has(id)
          ? "has"
          : "none"
  const t = wordsFor(locale, "coverage")
  return {
    coverOf,
    textOf: (id) =>
      t(coverOf(id) === "has" ? "printed" : missing.has(id) && printed.has(id) ? "outdated" : "unprinted"),
    fillings(id) {
      const own = missing.get(id) ?? []
      const words = say((message, language) =>
        message("card.print", {
          meetings: listed(
            own.map(({ title }) => title),
            language,
          ),
        }),
      )
      return [{ key: "print", words, href: `/events/${event.id}/print?meeting=${own[0]?.meetingId}` }]
    },
  }
}

export const coverage: readonly CoverageColumn[] = [
  {
    key: "card",
    order: 30,
    area: "cards",
    page: "print",
    label: (locale) => wordsFor(locale, "coverage")("card.label"),
    read,
  },
]
