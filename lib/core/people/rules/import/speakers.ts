import { untitledKey } from "@/lib/core/names/rules/same-person"
import { groupedBy } from "@/lib/kernel/grouped"
import type { ListedPerson } from "../../schema"
import type { Entry } from "./entry"

/**
 * Finds the rows that mean somebody whom only the programme has named so far. The programme knows little more than a name, so
 * that decides. Of several rows with the name, the one in the speaker's organisation counts.
 */
export function matchSpeakers(entries: readonly Entry[], speakers: readonly ListedPerson[]): Map<Entry, ListedPerson> {
  const matched = new Map<Entry, ListedPerson>()
  if (speakers.length === 0) return matched
  const rows = groupedBy(entries, ({ values }) => untitledKey(values.name))
  for (const [key, namesakes] of groupedBy(speakers, ({ name }) => untitledKey(name)))
    for (const speaker of namesakes) {
      const named = rows.get(key) ?? []
      const isPlain = named.length === 1 && namesakes.length === 1
      const [entry, another] = isPlain
        ? named
        : named.filter(({ values }) => speaker.unit !== "" && values.unit.toLowerCase() === speaker.unit.toLowerCase())
      if (entry && !another && !matched.has(entry)) matched.set(entry, speaker)
    }
  return matched
}
