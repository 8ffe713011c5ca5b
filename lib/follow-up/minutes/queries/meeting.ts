import type { EventHead } from "@/lib/core/events/schema"
import { readPlan } from "@/lib/core/meetings/queries/known-plan"
import { chairCalledAs, onlyOneCalled } from "@/lib/core/meetings/rules/calling"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { importanceOf } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import { barredAbsences, barsIn } from "@/lib/core/presence/queries/bars"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { exclusionAt } from "@/lib/core/presence/rules/at-meeting"
import { comingTo, heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { scopeCovers } from "@/lib/core/presence/rules/scope"
import { readLog } from "@/lib/day/attendance/queries/log"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import { rollLines, WHEREABOUTS } from "@/lib/day/attendance/rules/tally"
import { spokenVotingOf } from "@/lib/day/votes/queries"
import { pollsWhere, pollWords } from "@/lib/day/votes/queries/polls"
import { spokenPolls } from "@/lib/day/votes/rules/poll-spoken"
import type { SpokenRound } from "@/lib/day/votes/schema/spoken"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { officialDay } from "@/lib/kernel/official/dates"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { asHeld } from "@/lib/session/itineraries/queries/as-held"
import { type LetterContext, placeOfMeeting } from "@/lib/session/letters/rules/draft"
import { electionInProse, voteInProse } from "../rules/results"
import type { Speaker } from "../rules/speakers"
import { type Attender, listsOf, openingOf } from "../rules/start"

const ROLES = ["ATTEND", "CHAIR", "SPEAK"] as const

/** A meeting in its event's plan, with everybody who may speak at it. Callers check permissions. */
export async function meetingInPlan(tx: Tx, event: EventHead, meetingId: string) {
  const read = await readPlan(event, tx)
  const drafted = read.meetings.find(({ id }) => id === meetingId)
  if (!drafted) return null
  const roster = await read.roster()
  const { meeting, participants } = await asHeld(tx, event, { meeting: drafted, participants: roster.participants })
  const meetings = read.meetings.map((other) => (other === drafted ? meeting : other))
  const ground: LetterContext = { event, plan: { meetings, participants, rooms: await read.rooms() } }
  const called = resolveScope(meeting.scopes, participants, ROLES)
  const names = displayNames(participants)
  const speakers = participants.map(
    ({ id, name }): Speaker => ({ id, name: names.get(id) ?? name, isNear: called.has(id) }),
  )
  const day = meeting.from === null ? event.startsOn : dayOf(fromMinutes(meeting.from), event.zone)
  return { meeting, ground, called, names, speakers, day }
}
type InPlan = NonNullable<Awaited<ReturnType<typeof meetingInPlan>>>

/** Who came as the register has it. Null when no register was kept. */
async function checkedIn(tx: Tx, { id: meetingId, eventId }: MeetingPlan, now: Date): Promise<Attender[] | null> {
  const { entries } = await readLog(meetingId, 0, tx)
  const roll = entries.length > 0 ? await readRoll({ eventId, meetingId }, now, tx) : null
  if (!roll) return null
  return rollLines(roll, entries).flatMap(
    ({ person: { name, category, expected, member, barred, awaitsName }, standing }): Attender[] => {
      const where = WHEREABOUTS[standing]
      const was = where === "inside" || where === "out" ? "there" : where
      const counts = category === "STAFF" ? member : expected || was === "there"
      return counts && !barred && !awaitsName ? [{ name, category, was }] : []
    },
  )
}

/** Who was called, with leave and substitutes. Whoever has no mandate is not on leave. */
async function expectedAt(tx: Tx, { meeting, ground, called, names }: InPlan): Promise<Attender[]> {
  const { participants } = ground.plan
  const presence = await presenceOf(meeting.eventId, tx)
  const coming = new Set(comingTo(meeting, participants, presence, ROLES))
  const barred = [...(await barredAbsences({ eventIds: [meeting.eventId] }, tx)).values()]
    .filter(({ scope }) => scopeCovers(scope, heldOf(meeting)))
    .map(({ participationId }) => participationId)
  const barOf = await barsIn(meeting.eventId, [...called], tx)
  const scope = { meetingId: meeting.id, from: null, to: null }
  return participants
    .filter((person) => !isPlaceholder(person))
    .filter(({ id }) => (called.has(id) && !barred.includes(id)) || coming.has(id))
    .filter(({ id }) => exclusionAt(presence, id, heldOf(meeting)) !== "unlisted")
    .filter(({ id }) => !barOf(id, scope, fromMinutes(meeting.from ?? 0)))
    .sort((a, b) => importanceOf(a) - importanceOf(b))
    .map(({ id, name, category }) => ({
      name: names.get(id) ?? name,
      category,
      was: coming.has(id) ? "there" : "excused",
    }))
}

/** Who chairs, by name alone and with the office that the list gives them. */
function chairsOf({ meeting, ground, names }: InPlan): Record<"bare" | "titled", string> {
  const { participants } = ground.plan
  const ids = [...resolveScope(meeting.scopes, participants, ["CHAIR"])]
  const titled = (person: Participant | undefined, name: string): string => {
    const called = person && chairCalledAs(person, { event: ground.event, meeting })
    // The head of a delegation chairs only its meetings in that role.
    const isOtherRole = meeting.kind !== "DELEGATION" && called?.endsWith(`团长${person?.name}`)
    return person && called?.endsWith(person.name) && !isOtherRole ? called : name
  }
  if (ids.length === 0 || ids.length > 2)
    return { bare: meeting.chairText, titled: titled(onlyOneCalled(ground, meeting.chairText), meeting.chairText) }
  const chairs = ids.map((id) => ({ person: participants.find((other) => other.id === id), name: names.get(id) ?? "" }))
  return {
    bare: enumerated(chairs.map(({ name }) => name)),
    titled: enumerated(chairs.map(({ person, name }) => titled(person, name))),
  }
}

/** What minutes begin with: who came, the first sentence, and the results of votes, elections and polls. */
export async function filledIn(tx: Tx, inPlan: InPlan, now: Date) {
  const { meeting, ground, day } = inPlan
  const { id: meetingId, eventId, title } = meeting
  const register = await checkedIn(tx, meeting, now)
  const { votes, rounds } = await spokenVotingOf({ eventId, meetingId }, tx)
  const polls = spokenPolls(await pollsWhere({ eventId }, tx), pollWords("zh-CN"))
  const isConfirmedHere = (round: SpokenRound): boolean => round.meetingId === meetingId && round.result.length > 0
  const opening = (chair: string): string =>
    openingOf({ date: officialDay(day), chair, place: placeOfMeeting(ground, meeting), title })
  const chairs = chairsOf(inPlan)
  const t = wordsFor("zh-CN", "votes")
  return {
    isCheckedIn: register !== null,
    head: {
      ...listsOf(register ?? (await expectedAt(tx, inPlan))),
      title: `${title.slice(0, 118)}纪要`,
      opening: opening(chairs.titled),
    },
    /** The first sentence without the chair's office. */
    bareOpening: opening(chairs.bare),
    /** `title` is the same for all rounds of an election, and `label` tells them apart. `text`: in the wording "listed". `unabridged`: see `proseAsSigned`. */
    votes: [
      ...votes.map((vote) => ({
        title: vote.title,
        label: vote.title,
        text: t("vote.sentence", vote),
        prose: voteInProse(vote),
        unabridged: "",
      })),
      ...rounds.filter(isConfirmedHere).map((round) => ({
        title: round.name,
        label: round.title,
        isElection: true,
        prose: electionInProse(round.title, round.result.slice(1), round.posts),
        unabridged: electionInProse(round.title, round.result.slice(1)),
        text: [round.title, ...round.result.slice(1)].join("\n").replace("\n", "：").replaceAll("\n", ""),
      })),
      ...polls.filter(isConfirmedHere).map(({ name, title: label, spokenTitle, result }) => ({
        title: name,
        label,
        isPoll: true,
        unabridged: "",
        prose: electionInProse(spokenTitle, result.slice(1)),
        text: `${label}：${result.slice(1).join("")}`,
      })),
    ],
  }
}
