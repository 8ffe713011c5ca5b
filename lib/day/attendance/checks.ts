import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { detailChecks, type EventPart, hitForAll, type NowPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import type { ListFacts } from "@/lib/core/people/checks"
import { isPlaceholder, stillListed } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import type { SaidPart } from "@/lib/core/presence/checks"
import { awayFrom, exclusionAt } from "@/lib/core/presence/rules/at-meeting"
import { isHere, occasionsOfEvent } from "@/lib/core/presence/rules/is-here"
import {
  barredOnList,
  type DatedMandate,
  deputiesInOffice,
  outOfOffice,
  suspendedAt,
} from "@/lib/core/presence/rules/mandates"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { presenceOfPlain } from "@/lib/core/presence/rules/plain"
import { fromMinutes } from "@/lib/kernel/interval"
import { asWearers, badgeMark } from "./rules/badges"
import { quorumOf } from "./rules/quorum"

/** `open`: meetings at which people were checked in, and which are not closed. */
export type DayFacts = {
  readonly mandates: readonly DatedMandate[]
  readonly open: readonly string[]
  /** The ids of those whose badge shows other days than it would now. */
  readonly redatedBadges?: readonly string[]
}
/** Minutes after its planned end by which a meeting should have been closed. */
const CLOSED_WITHIN = 120

type Part = PlanPart & SaidPart & EventPart & NowPart & { readonly day: DayFacts; readonly list: ListFacts }

/** True if somebody's printed badge shows what it would now. */
export const hasCurrentBadge = (
  person: Parameters<typeof badgeMark>[0] & { readonly id: string },
  { badges }: ListFacts,
  { redatedBadges }: DayFacts,
): boolean => badges[person.id] === badgeMark(person) && !redatedBadges?.includes(person.id)

/** Nobody, as long as no badges were printed. */
const withWrongBadge = ({ plan, event, day, list }: Part): Participant[] =>
  Object.keys(list.badges).length > 0
    ? asWearers(plan.participants, plan.meetings, event).filter((person) => !hasCurrentBadge(person, list, day))
    : []

export const attendanceChecks = detailChecks<Part>("attendance", ["plan", "event", "now", "day", "list"], {
  badges_outdated: {
    severity: "warning",
    area: "checkIn",
    mendedAt: "badges",
    find(part) {
      const { plan, event, now } = part
      const presence = presenceOfPlain(plan.said ?? [])
      const rest = occasionsOfEvent(event, plan.meetings, fromMinutes(now))
      const people = withWrongBadge(part).filter(({ id }) => isHere(presence, id, rest))
      return hitForAll(
        people.map(({ name }) => name),
        {},
        people.map(badgeMark),
      )
    },
  },
  quorum_at_risk: {
    severity: "blocksGate",
    source: "《地方组织法》第十四条",
    area: "checkIn",
    mendedAt: "notices",
    find({ plan, event: { settings }, now, day }) {
      const deputies = plan.participants.flatMap(({ id, category, standsForId, entryKind }) =>
        category === "DEPUTY" && !standsForId && !isPlaceholder({ entryKind }) ? id : [],
      )
      const presence = presenceOfPlain(plan.said ?? [])
      return scheduledOf(plan.meetings)
        .filter((meeting) => isPlenary(meeting) && meeting.from > now)
        .flatMap((meeting) => {
          const out = outOfOffice(day.mandates, fromMinutes(meeting.from))
          const suspended = suspendedAt(day.mandates, fromMinutes(meeting.from))
          const occasion = heldOf(meeting)
          const onList = deputies.filter((id) => out.has(id) || exclusionAt(presence, id, occasion) !== "unlisted")
          const members = onList.filter((id) => !out.has(id) && !suspended.has(id))
          const count = members.filter((id) => isHere(presence, id, occasion)).length
          const needed = quorumOf(deputiesInOffice(settings.deputiesInOffice, onList.length, out), settings)
          const ownRule = ASSEMBLIES[settings.eventType].followsCongressRules
            ? {}
            : { source: settings.attendance.localSource }
          return count < needed ? { meeting, values: { count, needed }, ...ownRule } : []
        })
    },
  },
  out_of_office_on_list: {
    severity: "warning",
    area: "checkIn",
    mendedAt: "list",
    find({ plan, now, day: { mandates } }) {
      const last = mandates.length > 0 ? scheduledOf(plan.meetings).at(-1) : undefined
      if (!last || last.from <= now) return []
      const barred = barredOnList(mandates, fromMinutes(last.from))
      const presence = presenceOfPlain(plan.said ?? [])
      return stillListed(plan.participants)
        .filter(({ id }) => barred.has(id) && !awayFrom(presence, id, heldOf(last)))
        .map(({ id, name }) => ({ subject: name, values: { name }, also: id }))
    },
  },
  register_left_open: {
    severity: "warning",
    area: "checkIn",
    mendedAt: "attendance",
    find: ({ plan, now, day }) =>
      scheduledOf(plan.meetings)
        .filter(({ id, to }) => day.open.includes(id) && to + CLOSED_WITHIN < now)
        .map((meeting) => ({ meeting, outlastsClose: true })),
  },
})
