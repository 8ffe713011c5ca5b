import type { Absence, OnChange } from "@/lib/core/contracts/change"
import { type Passing, passingRoles, type Role } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import type { Participant } from "@/lib/core/people/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { holdsRole, mentions, NAMED_ROLES, type NamedRole, namedFor, textsOfRole, withName } from "../rules/named-roles"
import { resolveScope } from "../rules/resolve"
import { placeOfRole } from "../rules/stand-ins"
import type { MeetingPlan } from "../schema"
import { joinGroups } from "./join-groups"
import { standInAt } from "./stand-in"

const say = wordsOf("meetings")

/** Successors come to the meeting anyway. First for the chair are those who share it, for a speaker colleagues of the same unit. */
function roleAt(meeting: MeetingPlan, role: NamedRole, absence: Absence, people: readonly Participant[]): Role {
  const { person, substitute } = absence
  const chairs = resolveScope(meeting.scopes, people, ["CHAIR"])
  const there = resolveScope(meeting.scopes, people, ["ATTEND", "CHAIR"])
  const named = namedFor(meeting, role)
  const free = absence
    .others(meeting)
    .filter((other) => other === substitute || there.has(other.id))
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
    memo: { inScope: named.includes(person.id), texts: textsOfRole(meeting, role) },
  }
}

function withPassing(meeting: MeetingPlan, { key, from, to }: Passing, people: readonly Participant[]): MeetingPlan {
  const { role } = placeOfRole(key)
  if (!from || !to) return meeting
  const agenda = meeting.agenda.map((item) =>
    role === "SPEAK" ? { ...item, speaker: withName(item.speaker, from.name, to.name, people) } : item,
  )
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
  held: async (absence, { before, after, now }) =>
    before.meetings
      .filter((meeting) => !meeting.closed)
      .filter((meeting) => !meeting.cancelled && (meeting.to ?? Infinity) > toMinutes(now) && absence.covers(meeting))
      .flatMap((meeting) =>
        NAMED_ROLES.filter((role) => holdsRole(meeting, role, absence.person, before.participants)).map((role) =>
          roleAt(meeting, role, absence, after.participants),
        ),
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

export const onChange = { roles, groups: joinGroups } satisfies OnChange
