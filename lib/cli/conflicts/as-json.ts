import { tz } from "@date-fns/tz"
import { format } from "date-fns/format"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { Alternative } from "@/lib/schedule/conflicts/rules/alternatives"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import type { Finding, FindingKind } from "@/lib/schedule/conflicts/schema"
import { readAs } from "./read-as"

/** The short kinds in the command's JSON, where they differ from the exact `code`. */
const KIND: Readonly<Partial<Record<FindingKind, string>>> = {
  room_taken: "room",
  person_twice: "person",
  travel_too_short: "travel",
  room_too_small: "capacity",
  room_closed: "closed",
  child_outside_parent: "child",
  child_against_parent: "child",
  equipment_missing: "equipment",
  order_broken: "order",
  break_too_short: "break",
  room_unconfirmed: "unconfirmed",
}

/**
 * A finding as printed by `conflicts --json`: a and b are codes of the schedule (or titles), times are local with their
 * offset, people are names; `read` says what the meetings were read as. `pairs` names the single meetings when b stands for several.
 * `meetings`: how many they are, when a crowd of them is one finding.
 */
export function asJson(
  finding: Finding,
  prepared: Prepared,
  offers: readonly Alternative[],
  lines: ReadonlyMap<string, number>,
  locale: Locale,
) {
  const { zone } = prepared.plan
  const time = (minutes: number): string => format(fromMinutes(minutes), "yyyy-MM-dd'T'HH:mmxxx", { in: tz(zone) })
  const meeting = (id: string | null) => (id === null ? undefined : prepared.meetings.get(id))
  const label = (id: string | null): string | null => meeting(id)?.code || meeting(id)?.title || id
  const names = (ids: readonly string[]): string[] =>
    ids.map((id) => prepared.roster.people[prepared.roster.numberOf.get(id) ?? -1]?.name ?? id)
  const room = (id: string | null): string => {
    const found = id === null ? undefined : prepared.rooms.get(id)
    return found ? roomTitle(found) : ""
  }
  const subject =
    "roomId" in finding
      ? room(finding.roomId)
      : listed(names(finding.people), locale) || meeting(finding.a)?.title || ""
  const offer = (alternative: Alternative) =>
    alternative.kind === "time"
      ? {
          kind: alternative.kind,
          meeting: label(alternative.meetingId),
          from: time(alternative.from),
          to: time(alternative.to),
          shift: alternative.shift,
        }
      : {
          kind: alternative.kind,
          meeting: label(alternative.meetingId),
          room: room(alternative.roomId),
          capacity: alternative.capacity,
          expected: alternative.expected,
          floor: alternative.floor,
          sameVenue: alternative.sameVenue,
          ...(alternative.shortBy > 0 ? { shortBy: alternative.shortBy } : {}),
          ...(alternative.wait > 0 ? { wait: alternative.wait } : {}),
        }
  const extra: Record<string, number> = {}
  if (finding.kind === "travel_too_short") Object.assign(extra, { gap: finding.gap, needed: finding.needed })
  if (finding.kind === "room_too_small")
    Object.assign(extra, { capacity: finding.capacity, expected: finding.expected })
  if ("crowd" in finding && finding.crowd) extra.meetings = finding.crowd
  return {
    kind: KIND[finding.kind] ?? finding.kind,
    code: finding.kind,
    severity: finding.severity,
    subject,
    a: label(finding.a),
    b: label(finding.b),
    from: time(finding.from),
    to: time(finding.to),
    minutes: finding.minutes,
    ...extra,
    people: names(finding.people),
    pairs: finding.pairs.map((pair) => ({ a: label(pair.a), b: label(pair.b), people: names(pair.people) })),
    read: [finding.a, finding.b].flatMap((id) => {
      const found = meeting(id)
      return found ? [readAs(found, prepared, lines.get(found.id) ?? null)] : []
    }),
    alternatives: offers.map(offer),
  }
}
