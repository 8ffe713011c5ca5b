import { fingerprint } from "@/lib/kernel/fingerprint"
import { oncePer } from "@/lib/kernel/recent"
import type { Cover, Finding } from "../schema"

/** A mark for each member of a finding, which does not depend on the other members. Namesakes get one each. */
const marksOf = oncePer(({ code, meetingIds, at, area, ownerId, members }: Finding): string[] => {
  if (!members) return []
  const situation = fingerprint(JSON.stringify([code, meetingIds, at, area, ownerId, members.of]))
  const counts = new Map<string, number>()
  return members.each.map((member) => {
    const count = (counts.get(member) ?? 0) + 1
    counts.set(member, count)
    return fingerprint(`${situation} ${count} ${member}`)
  })
})

/** What a waiver or a signature has to keep of a finding. */
export const coverOf = (finding: Finding): Cover => ({ findingKey: finding.key, members: marksOf(finding) })

/** Gives the cover of a finding: that for its key, or else one for all of its members and more. A new member has none. */
export function coverAmong<C extends Cover>(covers: readonly C[]): (finding: Finding) => C | undefined {
  const byKey = new Map(covers.map((cover) => [cover.findingKey, cover]))
  const withMembers = covers.filter(({ members }) => members.length > 0)
  const setOf = oncePer(({ members }: C) => new Set(members))
  return (finding) =>
    byKey.get(finding.key) ??
    (finding.members &&
      withMembers.find(
        (cover) =>
          cover.findingKey.startsWith(`${finding.code}:`) && marksOf(finding).every((mark) => setOf(cover).has(mark)),
      ))
}

/** True while a waiver is valid. From its end on, the finding is open again. `until` null = without end. */
export const inForce = (waiver: { until: Date | null }, now: Date): boolean =>
  waiver.until === null || now.getTime() < waiver.until.getTime()
