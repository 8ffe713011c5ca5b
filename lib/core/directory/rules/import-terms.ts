import type { Entry } from "@/lib/core/people/rules/import/entry"
import type { PlannedPerson } from "@/lib/core/people/rules/import/plan"
import type { TermDay } from "@/lib/core/people/rules/import/term"
import type { BodyMemberRow } from "../schema/body"

type StoredTerm = Pick<BodyMemberRow, "id" | "fromDay" | "untilDay" | "role">

/** `byPerson`: all memberships of the body, also those that have ended. `usualDay`: the first day of those whose row gives none. */
export type BodyTerms = {
  readonly byPerson: ReadonlyMap<string, readonly StoredTerm[]>
  readonly usualDay: string
  /** Everybody joins a new term, which begins on `usualDay`. */
  readonly isNewTerm?: boolean
}

/**
 * `joins`: the days of a new membership, which begins on the usual day unless it has a `fromDay`. `fromDay`: the changed first day of a
 * sitting member.
 */
export type TermWrite = {
  readonly joins?: { readonly fromDay?: string; readonly untilDay: string | null }
  readonly fromDay?: string
}

const daysOf = ({ row: { values } }: Entry): { from?: TermDay; until?: TermDay } => ({
  from: values.fromDay?.from,
  until: values.untilDay ?? values.fromDay?.until,
})

/** A month in the file does not replace a stored day of that month. */
const differs = (written: TermDay | undefined, stored: string | null): boolean =>
  written !== undefined && !stored?.startsWith(written.period)

/** Stops the rows whose term ends before it begins. */
export function checkTerms(entries: readonly Entry[], { isNewTerm, usualDay }: BodyTerms): void {
  for (const entry of entries) {
    const { from, until } = daysOf(entry)
    const isOver = isNewTerm && until && until.day < usualDay
    if (isOver || (from && until && until.day < from.day)) entry.row.note("untilDay", "term_reversed", "error")
  }
}

/**
 * What a row does to the days of a membership. It never ends or reopens one, because the members' page first says what that means
 * for coming meetings.
 */
export function planTerm({ entry, write, shown }: PlannedPerson, terms: BodyTerms, words: string): TermWrite {
  const { from, until } = daysOf(entry)
  const { row, values } = entry
  if (terms.isNewTerm) {
    const firstDay = from && from.day > terms.usualDay ? from.day : terms.usualDay
    if (from) row.show("fromDay", [{ day: firstDay }])
    return { joins: { fromDay: firstDay, untilDay: until?.day ?? null } }
  }
  const all = terms.byPerson.get(write.personId ?? "") ?? []
  const sitting = all.find(({ id }) => id === write.listed?.id)
  const fromDay = from?.day ?? (until && until.day < terms.usualDay ? "" : undefined)
  const start = fromDay ?? sitting?.fromDay ?? terms.usualDay
  const other = all.find(
    (term) => term !== sitting && (!until || term.fromDay <= until.day) && (term.untilDay ?? start) >= start,
  )
  if (!write.listed) {
    if (!other) return { joins: { fromDay, untilDay: until?.day ?? null } }
    const hasOtherRole = values.duty !== "" && values.duty !== other.role
    if (!until || differs(from, other.fromDay) || differs(until, other.untilDay) || hasOtherRole)
      row.note("name", "former_member_kept", "warning", { day: other.untilDay ?? "" })
    return {}
  }
  if (!sitting) return {}
  if (until && differs(until, sitting.untilDay)) {
    row.note("untilDay", "term_end_kept", "warning", { day: until.day })
    return {}
  }
  if (!from || !differs(from, sitting.fromDay)) return {}
  if (other || from.day > (sitting.untilDay ?? from.day)) {
    row.note("fromDay", "term_start_kept", "warning")
    return {}
  }
  shown.push({ label: { word: `${words}.fromDay` }, from: sitting.fromDay, to: from.day })
  return { fromDay: from.day }
}
