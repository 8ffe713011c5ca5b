import { blocksPublishing, byGravity } from "@/lib/kernel/severity"
import type { Finding } from "../schema"
import { type Against, groupPairs } from "./group-pairs"
import type { Prepared } from "./prepare"

type Told = Against & { finding: Finding }

const ofPeople = ({ kind }: Finding): boolean => kind === "person_twice" || kind === "travel_too_short"

/** All people of the findings, in the roster's order. */
export function everybody(parts: readonly Finding[], { roster }: Prepared): string[] {
  const named = new Set(parts.flatMap(({ people }) => people))
  return roster.people.flatMap(({ id }) => (named.has(id) ? [id] : []))
}

/**
 * Merges the findings of one change into the form used for the whole plan. Example: nine people are each needed by one
 * committee and by one of nine parallel debates; this becomes one finding with nine pairs. A merged finding has the
 * highest severity of its parts and the id of the first one. Use it for display only: waivers refer to the findings of
 * the plan.
 */
export function mergeFindings(findings: readonly Finding[], prepared: Prepared): Finding[] {
  const clashes: Told[] = findings.filter(ofPeople).flatMap((finding) => {
    const { a, b, outsideTitle, from, to } = finding
    if (b === null) return []
    return [{ a, b, outsideTitle, from, to, people: [], mild: !blocksPublishing(finding), finding }]
  })
  const place = new Map<Finding, Finding | null>()
  for (const kind of new Set(clashes.map(({ finding }) => finding.kind)))
    for (const { a, b, pairs } of groupPairs(
      clashes.filter(({ finding }) => finding.kind === kind),
      prepared,
    )) {
      if (pairs.length < 2) continue
      const parts = findings.filter((finding) => pairs.some((pair) => pair.finding === finding))
      const [first] = parts
      if (!first) continue
      for (const part of parts) place.set(part, null)
      place.set(first, {
        ...([...parts].sort(byGravity)[0] ?? first),
        id: first.id,
        key: first.key,
        a,
        b,
        people: everybody(parts, prepared),
        pairs: parts.flatMap((part) => part.pairs),
      })
    }
  return findings.flatMap((finding) => {
    const gathered = place.get(finding)
    return gathered === null ? [] : [gathered ?? finding]
  })
}
