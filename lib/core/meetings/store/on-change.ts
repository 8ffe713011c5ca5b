import type { Absence, AnswerLine, Change, OnChange, Responder } from "@/lib/core/contracts/change"
import { type Passing, passingRoles, type Role, successorOrNew } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { eventTraits, hasGuestList } from "@/lib/core/events/rules/assembly"
import type { Participant } from "@/lib/core/people/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { accept } from "@/lib/kernel/outcome"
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
import { hasSpeaker } from "../rules/session-people"
import { keptCancellations, placeOfRole } from "../rules/stand-ins"
import type { MeetingPlan } from "../schema"
import { cancelMeeting, changeMeetings, restoreMeeting } from "./cancel"
import { joinGroups } from "./join-groups"
import { enlistSpeaker, standInAt } from "./stand-in"
import { unlistedSpeakers } from "./unlisted-speakers"

const say = wordsOf("meetings")

const missedMeetings = (absence: Absence, { before, now }: Change): MeetingPlan[] =>
  before.meetings
    .filter(({ closed, cancelled, to }) => !closed && !cancelled && (to ?? Infinity) > toMinutes(now))
    .filter((meeting) => absence.covers(meeting))

/** Successors come to the meeting anyway, or are free then. First for the chair are those who share it, for a speaker colleagues of the same unit. */
function roleAt(meeting: MeetingPlan, role: NamedRole, absence: Absence, { event, after }: Change): Role {
  const people = after.participants
  const isOpen = isOpenSession(meeting, eventTraits(event)) && !hasGuestList(event)
  const { person, substitute } = absence
  const chairs = resolveScope(meeting.scopes, people, ["CHAIR"])
  const there = resolveScope(meeting.scopes, people, ["ATTEND", "CHAIR"])
  const named = namedFor(meeting, role)
  const unnamed = meeting.scopes.filter(({ kind }) => kind !== "PERSON")
  const moderates = meeting.scopes.some(
    (item) => item.role === role && item.moderator && item.participationId === person.id,
  )
  const coming = absence.others(meeting).filter((other) => isOpen || other === substitute || there.has(other.id))
  const free = [...new Set([...coming, ...(absence.freeAt?.(meeting) ?? [])])].filter(
    ({ id }) => !named.includes(id) && (role === "CHAIR" || !chairs.has(id)),
  )
  const near = free.filter(({ id, unit }) => (role === "CHAIR" ? chairs.has(id) : unit !== "" && unit === person.unit))
  const items = meeting.agenda.filter(({ speaker }) => mentions(speaker, person.name, people)).map(({ title }) => title)
  return {
    key: `${role} ${meeting.id}`,
    name: say((t, locale) =>
      role === "SPEAK" && items.length > 0
        ? t("onChange.speakerOf", { title: meeting.title, items: listed(items, locale) })
        : t(`onChange.${role}`, { title: meeting.title }),
    ),
    meetingId: meeting.id,
    successors: [...new Set([...near, ...free])],
    personal: true,
    // A session of a conference can go ahead without one of its speakers.
    empty: hasGuestList(event) ? "allowed" : undefined,
    takesNew: hasGuestList(event) && role === "SPEAK",
    memo: {
      inScope: named.includes(person.id),
      texts: textsOfRole(meeting, role),
      ...(moderates && { moderator: true }),
      ...(resolveScope(unnamed, people, [role]).has(person.id) && { byOffice: true }),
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
    missedMeetings(absence, change).flatMap((meeting) =>
      NAMED_ROLES.filter(
        (role) =>
          holdsRole(meeting, role, absence.person, change.before.participants) ||
          (role === "CHAIR" && leavesNoChair(meeting, change)),
      ).map((role) => roleAt(meeting, role, absence, change)),
    ),
  enlist: enlistSpeaker,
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

/** The sessions of a conference that the absence leaves without a speaker. */
function findSpeakerless(change: Change): MeetingPlan[] {
  const { absence, event, before } = change
  if (!absence || !hasGuestList(event)) return []
  return missedMeetings(absence, change)
    .filter((meeting) => holdsRole(meeting, "SPEAK", absence.person, before.participants))
    .filter((meeting) => {
      const role = roleAt(meeting, "SPEAK", absence, change)
      const vacating = { key: role.key, from: absence.person, to: null, back: false, memo: undefined }
      return !successorOrNew(change, role) && !hasSpeaker(withPassing(meeting, vacating, before.participants))
    })
}

const CANCEL = "cancel"

/** Asks whether such a session stays on. */
const speakerless: Responder = {
  title: () => say((t) => t("onChange.title")),
  page: "schedule",
  beforeSeats: true,
  async answer(change) {
    const sessions = findSpeakerless(change).map(({ id, title }) => ({ id, title, key: `speakerless ${id}` }))
    const cancelled = sessions.filter(({ key }) => change.chosen(key) === CANCEL)
    const options = [
      { value: "", label: say((t) => t("onChange.keep")) },
      { value: CANCEL, label: say((t) => t("onChange.cancel")) },
    ]
    const lines = sessions.map((session): AnswerLine => {
      const { key, title } = session
      const isOff = cancelled.includes(session)
      return {
        key,
        words: say((t) => t(isOff ? "onChange.cancelled" : "onChange.speakerless", { title })),
        tone: isOff ? undefined : "warning",
        choice: { label: say((t) => t("onChange.keepOrCancel", { title })), value: isOff ? CANCEL : "", options },
      }
    })
    const ids = cancelled.map(({ id }) => id)
    if (ids.length === 0) return { lines }
    return {
      lines,
      async apply(writing) {
        const changed = await changeMeetings(writing, ids, cancelMeeting)
        return changed.ok ? accept(ids) : changed
      },
    }
  },
  async undo(undoing, kept) {
    const restored = await changeMeetings(undoing, keptCancellations.parse(kept), restoreMeeting)
    return restored.ok ? accept({ lines: [] }) : restored
  },
}

/** Points out the times in the remarks of a meeting that starts at another time. */
const remarks: Responder = {
  title: () => say((t) => t("onChange.remarksTitle")),
  answer: async ({ moved, before }) => ({
    lines: moved
      .filter(({ id, from, cancelled }) => !cancelled && before.meetings.find((old) => old.id === id)?.from !== from)
      .map(({ id, title, note }) => ({ id, title, time: fixedTimesIn(note).join(" / ") }))
      .filter(({ time }) => time !== "")
      .map(({ id, title, time }) => ({
        key: `remarks ${id}`,
        tone: "warning" as const,
        words: say((t) => t("onChange.remarks", { title, time })),
      })),
  }),
}

export const onChange = { roles, speakerless, groups: joinGroups, unlistedSpeakers, remarks } satisfies OnChange
