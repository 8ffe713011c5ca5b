import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import { fingerprint } from "@/lib/kernel/fingerprint"
import type { Severity } from "@/lib/kernel/severity"
import type { Finding, FindingData, FindingPair } from "../schema"
import type { Prepared } from "./prepare"
import { judgedSeverity, ruleOf, severityIn } from "./severity"

type Parts = {
  a: string
  b?: string | null
  outsideTitle?: string | null
  from: number
  to: number
  minutes: number
  people?: readonly string[]
  pairs?: readonly FindingPair[]
  /** The highest severity the rule allows, whatever was chosen. */
  atMost?: Severity
  /** Distinguishes findings of one kind between the same meetings. */
  tag?: string
}

/** The time and room of a meeting, as part of the key. Outside holds count only by id. */
function covered(id: string | null, prepared: Prepared): string {
  const meeting = id === null ? undefined : prepared.meetings.get(id)
  return meeting
    ? `${meeting.id}@${meeting.from}-${meeting.to}#${roomsKey(meeting) || null}/${meeting.layout}`
    : `${id}`
}

/** People who are known only by name may be namesakes, so their conflicts never block saving. */
const areUnlisted = (people: readonly string[], { plan, roster }: Prepared): boolean =>
  people.length > 0 && people.every((id) => (roster.numberOf.get(id) ?? -1) >= plan.participants.length)

/** Completes a finding with its permanent id and its key, which changes when the situation changes. */
export function makeFinding(data: FindingData, parts: Parts, prepared: Prepared): Finding {
  const { a, b = null, outsideTitle = null, from, to, minutes, people = [], tag } = parts
  const { atMost: allowed = "blocksSaving" } = parts
  const atMost = allowed === "blocksSaving" && areUnlisted(people, prepared) ? "blocksPublishing" : allowed
  const severity = judgedSeverity(severityIn(prepared.plan.settings, ruleOf(data)), atMost) ?? "warning"
  const pairs = parts.pairs ?? (b === null ? [] : [{ a, b, people }])
  const id = `${data.kind}:${a}${b === null ? "" : `:${b}`}${tag === undefined ? "" : `:${tag}`}`
  const first = covered(a, prepared)
  const other = covered(b, prepared)
  const side = (member: string): string => (member === a ? first : member === b ? other : covered(member, prepared))
  // Stored waivers refer to this text. Changing the order of its parts would invalidate them all.
  let what = `${JSON.stringify(data)}|${from}|${to}|${first}|${other}`
  for (const pair of pairs) what += `|${side(pair.a)}|${side(pair.b)}`
  what += `|${people.length < 2 ? people.join() : [...people].sort().join()}`
  return {
    ...data,
    id,
    key: `${id}:${fingerprint(what)}`,
    severity,
    a,
    b,
    outsideTitle,
    from,
    to,
    minutes,
    people,
    pairs,
  }
}
