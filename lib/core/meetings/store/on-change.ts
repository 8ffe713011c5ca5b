import type { Absence, Change, OnChange, Responder } from "@/lib/core/contracts/change"
import { type Passing, passingRoles, type Role } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { Participant } from "@/lib/core/people/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import {
  holdsRole,
  mentions,
  NAMED_ROLES,
  type NamedRole,
  namedFor,
  textsOfRole,
  withName,
  withoutName,
} from "../rules/named-roles"
import { fixedTimesIn } from "../rules/note-times"
import { isOpenSession } from "../rules/open-session"
import { resolveScope } from "../rules/resolve"
import { indexRoster } from "../rules/roster-index"
import { placeOfRole } from "../rules/stand-ins"
import type { MeetingPlan } from "../schema"
import { joinGroups } from "./join-groups"
import { standInAt } from "./stand-in"
import { unlistedSpeakers } from "./unlisted-speakers"

const say = wordsOf("meetings")

/** Successors come to the meeting anyway, or may come. First for the chair are those who share it, for a speaker colleagues of the same unit. */
function roleAt(meeting: MeetingPlan, role: NamedRole, absence: Absence, { event, after }: Change): Role {
  const people = after.participants
  const traits = eventTraits(event)
  const isOpen = isOpenSession(meeting, traits)
  const { person, substitute } = absence
  const chairs = resolveScope(meeting.scopes, people, ["CHAIR"])
  const there = resolveScope(meeting.scopes, people, ["ATTEND", "CHAIR"])
  const named = namedFor(meeting, role)
  const moderates = meeting.scopes.some(
    (item) => item.role === role && item.moderator && item.participationId === person.id,
  )
  const free = absence
    .others(meeting)
    .filter((other) => isOpen || other === substitute || there.has(other.id))
    .filter(({ id }) => !named.includes(id) && (role === "CHAIR" || !chairs.has(id)))
  const near = free.filter(({ id, unit }) => (role === "CHAIR" ? chairs.has(id) : unit !== "" && unit === person.unit))
  const items = meeting.agenda.filter(({ speaker }) => mentions(speaker, person.name, people)).map(({ title }) => title)
  return {
    key: `${role} ${meeting.id}`,
    name: say((t, locale) =>
      role === "SPEAK" && items.length > 0
        ? t("onChange.speakerOf", { title: meeting.title, items: listed(items, locale) })
        : t(`onChange.${role}`, { title: meeting.title }),
    ),
    successors: [...new Set([...near, ...free])],
    personal: true,
    // A session of a conference can go ahead without one of its speakers.
    empty: traits.hasOpenSessions && !isSmallMeeting(event) ? "allowed" : undefined,
    memo: {
      inScope: named.includes(person.id),
      texts: textsOfRole(meeting, role),
      ...(moderates && { moderator: true }),
    },
  }
}

/** Whether the absent person chairs by their office, as a delegation's head does, and nobody who shares the chair comes. */
function leavesNoChair(meeting: MeetingPlan, { absence, before }: Change): boolean {
  if (!absence) return false
  const chairs = resolveScope(meeting.scopes, before.participants, ["CHAIR"])
  return chairs.has(absence.person.id) && absence.others(meeting).every(({ id }) => !chairs.has(id))
}

function withPassing(meeting: MeetingPlan, { key, from, to }: Passing, people: readonly Participant[]): MeetingPlan {
  const { role } = placeOfRole(key)
  if (!from) return meeting
  const reword = (text: string): string =>
    to ? withName(text, from.name, to.name, people) : withoutName(text, from, people)
  const agenda = meeting.agenda.map((item) => (role === "SPEAK" ? { ...item, speaker: reword(item.speaker) } : item))
  if (!to)
    return {
      ...meeting,
      agenda,
      scopes: meeting.scopes.filter((item) => item.role !== role || item.participationId !== from.id),
    }
  if (from.id === to.id) return { ...meeting, agenda }
  const scopes = namedFor(meeting, role).includes(from.id)
    ? meeting.scopes.map((item) =>
        item.role === role && item.participationId === from.id ? { ...item, participationId: to.id } : item,
      )
    : [...meeting.scopes, { role, kind: "PERSON" as const, ref: "", participationId: to.id }]
  return { ...meeting, scopes, agenda }
}

/** Who chairs and who speaks. */
const roles = passingRoles({
  title: () => say((t) => t("onChange.title")),
  page: "schedule",
  beforeSeats: true,
  toldBy: () => "meetings",
  async holders({ before: { meetings, participants } }) {
    const roster = indexRoster(participants)
    const texts = meetings.flatMap((meeting) => NAMED_ROLES.flatMap((role) => textsOfRole(meeting, role))).join()
    return [
      ...meetings.flatMap(({ scopes }) => [...resolveScope(scopes, roster, NAMED_ROLES)]),
      ...participants.filter(({ name }) => texts.includes(name)).map(({ id }) => id),
    ]
  },
  held: async (absence, change) =>
    change.before.meetings
      .filter((meeting) => !meeting.closed)
      .filter(
        (meeting) => !meeting.cancelled && (meeting.to ?? Infinity) > toMinutes(change.now) && absence.covers(meeting),
      )
      .flatMap((meeting) =>
        NAMED_ROLES.filter(
          (role) =>
            holdsRole(meeting, role, absence.person, change.before.participants) ||
            (role === "CHAIR" && leavesNoChair(meeting, change)),
        ).map((role) => roleAt(meeting, role, absence, change)),
      ),
  recast: ({ after }, passings) =>
    after.meetings.flatMap((meeting) => {
      const own = passings.filter(({ key }) => placeOfRole(key).meetingId === meeting.id)
      return own.length === 0
        ? []
        : own.reduce((recast, passing) => withPassing(recast, passing, after.participants), meeting)
    }),
  pass: (writing, passing) =>
    standInAt(writing, placeOfRole(passing.key).meetingId, placeOfRole(passing.key).role, passing),
})

/** Points out the times in the remarks of a meeting that starts at another time. */
const remarks: Responder = {
  title: () => say((t) => t("onChange.remarksTitle")),
  answer: async ({ moved, before }) => ({
    lines: moved
      .filter(({ id, from, cancelled }) => !cancelled && before.meetings.find((old) => old.id === id)?.from !== from)
      .flatMap(({ id, title, note }) =>
        fixedTimesIn(note)
          .slice(0, 1)
          .map((time) => ({
            key: `remarks ${id}`,
            tone: "warning" as const,
            words: say((t) => t("onChange.remarks", { title, time })),
          })),
      ),
  }),
}

export const onChange = { roles, groups: joinGroups, unlistedSpeakers, remarks } satisfies OnChange
