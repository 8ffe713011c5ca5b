import { linkToken, linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { AREAS } from "@/lib/core/events/schema"
import type { Role } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { bigHall } from "@/tests/support/paper-plan"
import { sessionPlan } from "@/tests/support/paper-session"
import { plainMail } from "@/tests/support/plain-mail"
import { emptyTables } from "../database"
import { makeCarsWorld } from "./cars-world"
import { makeDeputyRecordWorld } from "./deputy-record-world"
import { makeDirectoryWorld } from "./directory-world"
import { makeFollowUpWorld } from "./follow-up-world"
import { makeRoomsWorld } from "./rooms-world"
import { makeSuggestionsWorld } from "./suggestions-world"
import { makeVeteransWorld } from "./veterans-world"

const EMPTY_PLAN = planFormat.freeze(sessionPlan([], bigHall(1, 2)))

const id = (n: number): string => `00000000-0000-7000-8000-${String(n).padStart(12, "0")}`

/** Ids of the event every action is tried on; fixed, so that an input is one plain line. */
export const WORLD = {
  eventId: id(1),
  groupId: id(2),
  venueId: id(3),
  otherVenueId: id(4),
  roomId: id(5),
  hallId: id(6),
  otherRoomId: id(7),
  /** 2027-01-13 08:30–10:30 in Shanghai, in roomId, with a seating plan. */
  meetingId: id(8),
  /** In roomId without a time: with a plan nobody is in, and without a plan. */
  otherMeetingId: id(9),
  thirdMeetingId: id(19),
  planId: id(10),
  otherPlanId: id(20),
  /** Three deputies, the first two seated, and one of the staff. */
  personId: id(11),
  otherPersonId: id(12),
  thirdPersonId: id(13),
  staffId: id(14),
  taskId: id(15),
  noticeId: id(16),
  /** Not answered yet by personId; otherPersonId asks leave with it. */
  recipientId: id(17),
  leaveId: id(21),
  /** personId asks leave from meetingId. */
  partLeaveId: id(24),
  /** A mail of the event that was given up. */
  mailId: id(22),
  /** Proposed, by the organiser. */
  versionId: id(18),
  /** A release of planId's seats, submitted by the organiser. */
  releaseId: id(23),
  /** personId is on leave from nothing that is still to come. */
  changeId: id(25),
  findingKey: "room:waived",
  /** An account that is a member of nothing. */
  strangerId: id(30),
  memberId: id(31),
  /** The person behind personId, across events. */
  humanId: id(111),
  /** Of the other event: its id, and a person in it. */
  otherEventId: id(900),
  strangePersonId: id(199),
  from: Date.UTC(2027, 0, 13, 0, 30) / 60_000,
  to: Date.UTC(2027, 0, 13, 2, 30) / 60_000,
} as const

const OTHER_EVENT = WORLD.otherEventId
export const LINK = { id: id(40), otherId: id(41) }
export const tokenOfLink = (linkId: string): string => linkToken(linkId, derivedKey("personal-link"))

export const HALL = {
  name: "小礼堂",
  stage: { name: "主席台", rows: [{ label: "1", blocks: [3] }] },
  sections: [
    {
      name: "池座",
      rows: [
        { label: "1", blocks: [4] },
        { label: "2", blocks: [4] },
      ],
      numbering: { scheme: "left-to-right" as const },
    },
  ],
}

type Visit = { id: string; role: Role; event: string | null; areas?: readonly string[] }

/** Everybody who knocks: members without a right to it, and people of another event. */
export const VISITORS = {
  idle_clerk: { id: id(50), role: "CLERK", event: WORLD.eventId },
  checker: { id: id(51), role: "CHECKER", event: WORLD.eventId },
  door: { id: id(52), role: "DOOR", event: WORLD.eventId },
  other_organiser: { id: id(53), role: "ORGANISER", event: OTHER_EVENT },
  other_clerk: { id: id(54), role: "CLERK", event: OTHER_EVENT, areas: AREAS },
  other_checker: { id: id(55), role: "CHECKER", event: OTHER_EVENT },
  other_door: { id: id(56), role: "DOOR", event: OTHER_EVENT },
} as const satisfies Record<string, Visit>
export type Visitor = keyof typeof VISITORS

export const ADMINISTRATOR = id(60)
export const ORGANISER = id(61)
/** Accounts of organisers of the event whose session is no session. */
export const ENDED = { disabled: id(62), signed_out: id(63), first_password: id(64) } as const

export const sessionOf = (userId: string): string => `session-${userId}`

const usersOf = (): { id: string; role: Role }[] => [
  ...Object.values(VISITORS).map(({ id: userId, role }) => ({ id: userId, role })),
  { id: ADMINISTRATOR, role: "ADMINISTRATOR" },
  ...[ORGANISER, ...Object.values(ENDED), WORLD.strangerId, WORLD.memberId].map((userId) => ({
    id: userId,
    role: "ORGANISER" as const,
  })),
]

async function makePeople(): Promise<void> {
  const person = (participationId: string) => `00000000-0000-7000-8000-0000000001${participationId.slice(-2)}`
  const deputies = [WORLD.personId, WORLD.otherPersonId, WORLD.thirdPersonId]
  const all = [...deputies, WORLD.staffId]
  await db().person.createMany({ data: all.map((one, n) => ({ id: person(one), name: `人员${"甲乙丙丁"[n]}` })) })
  await db().participation.createMany({
    data: all.map((one, n) => ({
      id: one,
      eventId: WORLD.eventId,
      personId: person(one),
      category: one === WORLD.staffId ? ("STAFF" as const) : ("DEPUTY" as const),
      groupId: one === WORLD.staffId ? null : WORLD.groupId,
      listNumber: n + 1,
    })),
  })
}

async function makeMeetings(): Promise<void> {
  const venue = { id: WORLD.venueId, name: "人民会堂" }
  await db().venue.createMany({ data: [venue, { id: WORLD.otherVenueId, name: "宾馆" }] })
  const layouts = [{ layout: "剧院式", capacity: 60 }]
  await db().room.createMany({
    data: [
      { id: WORLD.roomId, venueId: WORLD.venueId, name: "小礼堂", layouts },
      { id: WORLD.otherRoomId, venueId: WORLD.otherVenueId, name: "会议室", layouts },
    ],
  })
  await db().hall.create({ data: { id: WORLD.hallId, roomId: WORLD.roomId, name: HALL.name, description: HALL } })
  const times = { startsAt: new Date(WORLD.from * 60_000), endsAt: new Date(WORLD.to * 60_000) }
  const common = { eventId: WORLD.eventId, kind: "PLENARY", layout: "剧院式", scopeText: "全体代表" }
  await db().meeting.createMany({
    data: [
      { id: WORLD.meetingId, title: "第一次全体会议", roomId: WORLD.roomId, ...times, ...common },
      { id: WORLD.otherMeetingId, title: "第二次全体会议", roomId: WORLD.roomId, ...common, position: 1 },
      { id: WORLD.thirdMeetingId, title: "第三次全体会议", roomId: WORLD.roomId, ...common, position: 2 },
    ],
  })
  await db().meetingScope.create({
    data: { meetingId: WORLD.meetingId, role: "ATTEND", kind: "CATEGORY", ref: "DEPUTY" },
  })
  const inHall = { eventId: WORLD.eventId, hallId: WORLD.hallId }
  await db().seatingPlan.createMany({
    data: [
      { id: WORLD.planId, meetingId: WORLD.meetingId, ...inHall },
      { id: WORLD.otherPlanId, meetingId: WORLD.otherMeetingId, ...inHall },
    ],
  })
  await db().seatAssignment.createMany({
    data: [
      { planId: WORLD.planId, seatId: "0/0/0", participationId: WORLD.personId },
      { planId: WORLD.planId, seatId: "0/0/1", participationId: WORLD.otherPersonId },
    ],
  })
}

async function makePaperwork(): Promise<void> {
  const { eventId, meetingId, staffId: ownerId, personId: participationId } = WORLD
  const author = { authorId: ORGANISER, authorName: "组织者" }
  await db().task.create({
    data: { id: WORLD.taskId, eventId, meetingId, kind: "MATERIALS", title: "材料分发", ownerId },
  })
  await db().notice.create({
    data: { id: WORLD.noticeId, eventId, meetingId, kind: "EXPLICIT", title: "通知", body: "请到会", ...author },
  })
  const { noticeId, otherPersonId } = WORLD
  await db().noticeRecipient.create({ data: { id: WORLD.recipientId, noticeId, participationId } })
  await db().noticeRecipient.create({ data: { noticeId, participationId: otherPersonId } })
  const asked = {
    answer: "LEAVE",
    reason: "住院",
    decision: "PENDING",
    saidAt: new Date(),
    saidByName: "人员",
  } as const
  await db().presence.createMany({
    data: [
      { id: WORLD.leaveId, participationId: otherPersonId, saidById: `link:${otherPersonId}`, ...asked },
      { id: WORLD.partLeaveId, participationId, meetingId, saidById: `link:${participationId}`, ...asked },
    ],
  })
  const payload = { to: "a@example.cn", ...plainMail("通知", "请到会"), eventId, name: "人员甲" }
  const failedAt = new Date()
  await db().outboxMessage.create({ data: { id: WORLD.mailId, kind: "mail", dedupeKey: "mail", payload, failedAt } })
  const byHand = {
    round: "buses:1",
    kind: "buses",
    words: { title: "乘车" },
    // Later than any visit to their page.
    createdAt: new Date("2099-01-01"),
  }
  await db().handMessage.createMany({
    data: [
      { ...byHand, key: "waits", participationId },
      { ...byHand, key: "ticked", participationId: otherPersonId, toldAt: failedAt, how: "direct" },
    ],
  })
  await db().planVersion.create({
    data: { id: WORLD.versionId, eventId, draftRevision: 0, snapshot: EMPTY_PLAN, ...author },
  })
  const frozen = { format: 1, people: [], seats: [] }
  await db().seatingRelease.create({
    data: { id: WORLD.releaseId, planId: WORLD.planId, number: 1, planRevision: 0, snapshot: frozen, ...author },
  })
  const nothing = { meetings: [], seats: [], instead: [], open: [], tasks: [], ranks: [], quorum: [] }
  const subject = { id: WORLD.personId, name: "人员甲" }
  const record = { what: "leave", subject, reason: "", approvedBy: "", newcomer: null, presenceId: null, ...nothing }
  const by = { at: failedAt, byId: ORGANISER, byName: "组织者" }
  await db().lateChange.create({ data: { id: WORLD.changeId, eventId, subjectName: subject.name, record, ...by } })
  const waiver = { findingKey: WORLD.findingKey, reason: "已知情", userId: ORGANISER, userName: "组织者" }
  await db().waiver.create({ data: { eventId, ...waiver } })
}

/** A delegate of the event and one of the other event, each with a link they have opened before. */
async function makeLinks(): Promise<void> {
  const stranger = { id: WORLD.strangePersonId, person: { create: { id: id(198), name: "另一活动的人" } } }
  const event = { connect: { id: OTHER_EVENT } }
  await db().participation.create({ data: { ...stranger, event, category: "DEPUTY" } })
  const link = (linkId: string, participationId: string) => {
    const tokenHash = linkTokenHash(tokenOfLink(linkId))
    return { id: linkId, participationId, tokenHash, lastOpenedAt: new Date() }
  }
  await db().personalLink.createMany({ data: [link(LINK.id, WORLD.personId), link(LINK.otherId, stranger.id)] })
}

/** Empties the database and makes the two events. */
export async function makeWorld(): Promise<void> {
  await emptyTables()
  const days = { startsOn: "2027-01-12", endsOn: "2027-01-15" }
  await db().event.createMany({
    data: [
      { id: WORLD.eventId, title: "大会", shortTitle: "大会", ...days },
      { id: OTHER_EVENT, title: "另一活动", shortTitle: "另一活动", ...days },
    ],
  })
  await db().user.createMany({
    data: usersOf().map(({ id: userId, role }) => ({
      id: userId,
      loginName: `user-${userId.slice(-3)}`,
      displayName: `账号${userId.slice(-3)}`,
      role,
      passwordHash: "x",
      mustChangePassword: userId === ENDED.first_password,
      disabledAt: userId === ENDED.disabled ? new Date() : null,
    })),
  })
  // Used last in the future: nothing is written while actions are refused.
  const seenAt = new Date(Date.now() + 86_400_000)
  const signedIn = usersOf().filter(({ id: userId }) => userId !== ENDED.signed_out)
  await db().session.createMany({ data: signedIn.map(({ id: userId }) => ({ id: sessionOf(userId), userId, seenAt })) })
  const visits: readonly Visit[] = Object.values(VISITORS)
  await db().eventMember.createMany({
    data: [
      ...visits.map((visit) => ({ eventId: visit.event ?? "", userId: visit.id, areas: [...(visit.areas ?? [])] })),
      ...[ORGANISER, ...Object.values(ENDED), WORLD.memberId].map((userId) => ({ eventId: WORLD.eventId, userId })),
    ],
  })
  await db().group.create({
    data: {
      id: WORLD.groupId,
      eventId: WORLD.eventId,
      kind: "DELEGATION",
      name: "城关镇代表团",
      shortName: "城关",
      position: 1,
    },
  })
  await makePeople()
  await makeMeetings()
  await makePaperwork()
  await makeLinks()
  await makeDirectoryWorld(ORGANISER)
  await makeDeputyRecordWorld(ORGANISER)
  await makeCarsWorld()
  await makeSuggestionsWorld(ORGANISER, WORLD.eventId, { personId: WORLD.humanId, name: "代表甲" })
  await makeFollowUpWorld(ORGANISER)
  await makeVeteransWorld(ORGANISER, WORLD.humanId)
  await makeRoomsWorld({ venueId: WORLD.otherVenueId, personId: WORLD.humanId, bookedById: ORGANISER })
}
