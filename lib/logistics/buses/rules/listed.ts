import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { Participant } from "@/lib/core/people/schema"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"

/** The people whom a form has chosen, each once. Refusals: nobody_ticked, no_such_person. */
export function listedAmong(participants: readonly Participant[], ids: readonly string[]): Outcome<Participant[]> {
  const wanted = [...new Set(ids)]
  const people = wanted.flatMap((id) => listedAs(participants, id) ?? [])
  if (wanted.length === 0) return refuse({ code: "nobody_ticked" })
  return people.length === wanted.length ? accept(people) : refuse({ code: "no_such_person" })
}
