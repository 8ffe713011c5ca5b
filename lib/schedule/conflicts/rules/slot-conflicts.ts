import { parallelGroups } from "@/lib/core/meetings/rules/parallel-groups"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Finding } from "../schema"
import { isCrowd } from "./crowds"
import { everybody } from "./gather"
import { meetingsIn } from "./meetings-in"
import type { Prepared } from "./prepare"

/** Equal for conflicts that differ only by the group of a slot. A conflict about a room, or inside a slot, keeps its own key. */
export function slotConflictKey(finding: Finding, { plan }: Prepared): string {
  if (finding.b === null || "roomId" in finding || isCrowd(finding)) return finding.key
  const slots = parallelGroups(plan.meetings)
  const sides = [finding.a, finding.b].map((id) => slots.get(id)?.id ?? id).sort()
  if (sides[0] === sides[1] || !(slots.has(finding.a) || slots.has(finding.b))) return finding.key
  return [finding.kind, finding.severity, finding.from, finding.to, finding.minutes, ...sides].join(" ")
}

/** Shows the conflicts of a slot's groups with the same meeting as one, under the key of the first. */
export function foldSlotConflicts(findings: readonly Finding[], prepared: Prepared): Finding[] {
  return Array.from(groupedBy(findings, (finding) => slotConflictKey(finding, prepared)).values(), (parts) => {
    const first = parts[0] as Finding
    if (parts.length === 1) return first
    return {
      ...first,
      people: everybody(parts, prepared),
      pairs: parts.flatMap(({ pairs }) => pairs),
      wholeSlots: [...meetingsIn(first)].filter((id) => parts.some((part) => !meetingsIn(part).has(id))),
    }
  })
}
