import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { inOnlyOne } from "@/lib/kernel/in-only-one"
import { isSame } from "@/lib/kernel/same"
import type { Change, PlanSnapshot, SnapshotMeeting } from "../schema"
import { listedNames } from "./listed-names"

type Speech = Extract<Change, { code: "speech_changed" }>["items"][number]

const BETWEEN_NAMES = /[、，,；;/（）()]/

/** Whom the speaker of an item names: "王伟", "县长 王伟", "王伟（城关镇）、李龚". A name that can mean two people means nobody. */
function peopleNamed(speaker: string, meeting: SnapshotMeeting, plan: PlanSnapshot): string[] {
  if (speaker === "") return []
  const words = new Set(speaker.split(BETWEEN_NAMES).flatMap((part) => [part.trim(), ...part.split(/\s/)]))
  const tests = [
    () => true,
    (id: string) => speaker.includes(listedNames(plan).get(id) ?? ""),
    (id: string) => meeting.speak.includes(id),
    (id: string) => meeting.chair.includes(id) || meeting.attend.includes(id),
  ]
  const named = plan.people.filter(({ name }) => words.has(name))
  return [...groupedBy(named, ({ name }) => name).values()].flatMap((namesakes) => {
    const ids = namesakes.map(({ id }) => id)
    return tests.map((test) => ids.filter(test)).find(({ length }) => length === 1) ?? []
  })
}

/**
 * A plan whose agendas have the linked reporters of these drafts. Ids that say no more than the names are left out, so that
 * linking an item to the person whom it already names is no change to publish. A unit's place is told through its own notice.
 */
export function withReporters(plan: PlanSnapshot, drafts: readonly MeetingPlan[]): PlanSnapshot {
  const meetings = plan.meetings.map((meeting, at) => {
    const linked = drafts[at]?.agenda ?? []
    if (linked.every(({ reporterIds }) => !reporterIds?.length)) return meeting
    const agenda = meeting.agenda.map((item, nth) => {
      const reporterIds = (linked[nth]?.reporterIds ?? []).filter((id) => {
        const person = listedAs(plan.people, id)
        return person && !person.forUnit
      })
      const named = peopleNamed(item.speaker, meeting, plan)
      return reporterIds.length === 0 || inOnlyOne(named, reporterIds).length === 0 ? item : { ...item, reporterIds }
    })
    return { ...meeting, agenda }
  })
  return { ...plan, meetings }
}

/** The items of a meeting's agenda by the participation id of who speaks on them. */
export function speechesAt(meeting: SnapshotMeeting, plan: PlanSnapshot): Map<string, Speech[]> {
  const speeches = new Map<string, Speech[]>()
  for (const [at, { title, speaker, reporterIds }] of meeting.agenda.entries())
    for (const id of reporterIds ?? peopleNamed(speaker, meeting, plan))
      speeches.set(id, [...(speeches.get(id) ?? []), { number: at + 1, title }])
  return speeches
}

/** Who is added to, moved in or taken off the agenda of a meeting that takes place. Those who are away from it are left out. */
export function speechChanges(before: PlanSnapshot, after: PlanSnapshot): Map<string, Change[]> {
  const earlier = new Map(before.meetings.map((meeting) => [meeting.id, meeting]))
  const listed = new Set(after.people.map(({ id }) => id))
  const changes = new Map<string, Change[]>()
  for (const meeting of after.meetings) {
    const { id: meetingId, title, startsAt, cancelled, agenda, away = [] } = meeting
    const old = earlier.get(meetingId)
    if (cancelled || startsAt === null || isSame(old?.agenda, agenda)) continue
    const was = old ? speechesAt(old, before) : new Map<string, Speech[]>()
    const is = speechesAt(meeting, after)
    for (const id of new Set([...was.keys(), ...is.keys()])) {
      const own = { before: was.get(id) ?? [], items: is.get(id) ?? [] }
      if (!listed.has(id) || isSame(own.before, own.items) || away.some((other) => other.participationId === id))
        continue
      changes.set(id, [...(changes.get(id) ?? []), { code: "speech_changed", meetingId, title, startsAt, ...own }])
    }
  }
  return changes
}
