"use client"

import { useState } from "react"
import type { Decision } from "@/components/schedule/bookings/choices"
import { type Repeat, repeatOfRule, repeatOnDay, ruleTextOf } from "@/lib/schedule/bookings/rules/repeat"
import type { SeriesScope } from "@/lib/session/series/schema"
import type { SeriesHead } from "@/lib/workflows/small-meetings/queries/series-page"

/** The series of the date that is edited, and the scope that the address asks for. */
export type EditedSeries = Pick<SeriesHead, "rule" | "counts" | "isOpenEnded"> & { readonly scope: SeriesScope }

export type Repeating = {
  readonly scope: SeriesScope
  readonly setScope: (scope: SeriesScope) => void
  readonly repeat: Repeat | null
  readonly setRepeat: (repeat: Repeat | null) => void
  /** "" for one date, and for a stored rule that the fields cannot show. */
  readonly rule: string
  readonly decisions: ReadonlyMap<string, Decision>
  readonly decide: (recurrenceId: string, decision: Decision) => void
}

/** How the form repeats, and what becomes of dates that clash. `firstDay`: the day with which the form began. */
export function useRepeat(day: string, firstDay: string, series?: EditedSeries): Repeating {
  const [scope, setScope] = useState<SeriesScope>(series?.counts ? series.scope : "one")
  const [chosen, setChosen] = useState<{ repeat: Repeat | null; day: string } | null>(null)
  const [decisions, setDecisions] = useState<ReadonlyMap<string, Decision>>(new Map())
  const stored = series?.counts && scope !== "one" ? repeatOfRule(`${series.rule};COUNT=${series.counts[scope]}`) : null
  const endless: Repeat | null = stored && series?.isOpenEnded ? { ...stored, end: { by: "never" } } : null
  const given = chosen ?? { repeat: endless ?? stored, day: firstDay }
  const repeat = given.repeat && given.day !== day ? repeatOnDay(given.repeat, day) : given.repeat
  return {
    scope,
    setScope: (next) => {
      setScope(next)
      setChosen(null)
    },
    repeat,
    setRepeat: (next) => setChosen({ repeat: next, day }),
    rule: repeat ? ruleTextOf(repeat) : "",
    decisions,
    decide: (id, decision) => setDecisions((before) => new Map([...before, [id, decision]])),
  }
}
