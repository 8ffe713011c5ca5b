import { eventFor } from "@/lib/core/events/queries/access"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { inventedName } from "./roster-file"

const ZONE = "Asia/Shanghai"
/** 08:30 in Shanghai on the first day, 12 January 2027. */
const FIRST = Date.UTC(2027, 0, 12, 0, 30)
const MINUTE = 60_000
const DAY = 86_400_000
const PLENARIES = 3
const PRESIDIUM = 60

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index)

/** Rows of 50 seats and a stage of 60, enough for so many people. */
const largeHall = (people: number): HallDescription => ({
  name: "大礼堂",
  stage: { name: "主席台", rows: ["1", "2"].map((label) => ({ label, blocks: [15, 15] })), lectern: "right" },
  sections: [
    {
      name: "一楼",
      rows: numbers(Math.ceil(people / 50)).map((row) => ({ label: String(row + 1), blocks: [12, 26, 12] })),
      numbering: { scheme: "center-out", oddSide: "left" },
      doors: ["东门@1", "西门@1"],
    },
  ],
})

/** `people` deputies in `delegations` delegations, each with its head; the first sixty are the presidium. Ids begin with `tag`. */
export async function manyDeputies(
  eventId: string,
  { people = 3000, delegations = 35, tag = "" }: { people?: number; delegations?: number; tag?: string } = {},
): Promise<void> {
  await db().group.createMany({
    data: numbers(delegations).map((index) => ({
      id: `${tag}group-${index}`,
      eventId,
      kind: "DELEGATION" as const,
      name: `第${index + 1}代表团`,
      shortName: `${index + 1}团`,
      position: index,
    })),
  })
  await db().person.createMany({
    data: numbers(people).map((index) => ({
      id: `${tag}person-${index}`,
      name: inventedName(index),
      sex: index % 3 === 0 ? ("FEMALE" as const) : ("MALE" as const),
      ethnicity: index % 10 === 0 ? "回族" : "汉族",
      unit: `第${index % 90}单位`,
      post: "职工",
      phone: `199${String(index).padStart(8, "0")}`,
    })),
  })
  await db().participation.createMany({
    data: numbers(people).map((index) => ({
      id: `${tag}deputy-${index}`,
      eventId,
      personId: `${tag}person-${index}`,
      category: "DEPUTY" as const,
      groupId: `${tag}group-${index % delegations}`,
      duty: index < delegations ? "团长" : "",
      rank: index < PRESIDIUM ? index + 1 : null,
      presidiumDuty: index < PRESIDIUM ? (index < 10 ? "常务主席" : "成员") : "",
      listNumber: index + 1,
    })),
  })
}

export type LargeEvent = {
  readonly eventId: string
  /** The plenary meetings, in the great hall. */
  readonly plenaries: readonly string[]
  /** All meetings in the order of time, the plenaries among them. */
  readonly meetings: readonly string[]
}

/**
 * A session of 3,000 deputies in 35 delegations with 120 meetings, or as large as asked, in the database DATABASE_URL names:
 * three plenaries in the great hall, half a day each, between them the debates of the delegations, each in a room of its own.
 * Nothing clashes; the rooms are held in the ledger. The seats of the first `seated` plenaries are arranged. A second event in
 * the same database needs a `tag`.
 */
export async function largeEvent(
  actor: UserActor,
  input: { people?: number; delegations?: number; meetings?: number; seated?: number; tag?: string } = {},
): Promise<LargeEvent> {
  const { people = 3000, delegations = 35, meetings = 120, seated = 1, tag = "" } = input
  const plan = timetable(meetings, delegations)
  const lastDay = new Date(Math.max(FIRST, ...plan.map(({ from }) => from))).toISOString().slice(0, 10)
  const { id: eventId } = await db().event.create({
    data: {
      title: `${tag}第十四届人民代表大会第三次会议`,
      shortTitle: `${tag}十四届三次会议`,
      startsOn: "2027-01-12",
      endsOn: lastDay,
      zone: ZONE,
      members: { create: { userId: actor.id } },
    },
  })
  await manyDeputies(eventId, { people, delegations, tag })
  await makeRooms(tag, people, delegations)
  const rows = plan.map(({ delegation, from, to }, index) => ({
    id: `${tag}meeting-${index}`,
    eventId,
    title: delegation === null ? "全体会议" : `第${delegation + 1}代表团审议`,
    kind: delegation === null ? "PLENARY" : "DELEGATION",
    roomId: delegation === null ? `${tag}great-hall` : `${tag}room-${delegation}`,
    startsAt: new Date(from),
    endsAt: new Date(to),
    scopeText: delegation === null ? "全体代表" : `第${delegation + 1}代表团`,
    position: index,
  }))
  await db().meeting.createMany({ data: rows })
  await db().meetingScope.createMany({
    data: rows.map((row, index) => ({
      meetingId: row.id,
      role: "ATTEND",
      ...(plan[index]?.delegation === null
        ? { kind: "CATEGORY", ref: "DEPUTY" }
        : { kind: "GROUP", ref: row.scopeText }),
    })),
  })
  await db().occupancy.createMany({
    data: rows.map(({ id, roomId, startsAt, endsAt, title }) => ({
      eventId,
      subjectKind: "ROOM",
      subjectId: roomId,
      from: startsAt,
      to: endsAt,
      cause: "MEETING",
      causeId: id,
      title,
      exclusive: true,
    })),
  })
  const plenaries = rows.filter((_, index) => plan[index]?.delegation === null).map(({ id }) => id)
  for (const meetingId of plenaries.slice(0, seated)) {
    const arranged = await createAndArrangePlan(actor, eventId, meetingId)
    if (!arranged.ok || arranged.value.unseated > 0)
      throw new Error(`not everybody is seated: ${JSON.stringify(arranged)}`)
  }
  return { eventId, plenaries, meetings: rows.map(({ id }) => id) }
}

type Turn = { readonly delegation: number | null; readonly from: number; readonly to: number }

/** Half days by turns: a plenary, a round of all delegations, …; after the third plenary only rounds. */
function timetable(meetings: number, delegations: number): Turn[] {
  const turns: Turn[] = []
  for (let half = 0; turns.length < meetings; half++) {
    const from = FIRST + Math.floor(half / 2) * DAY + (half % 2) * 360 * MINUTE
    const plenary = half % 2 === 0 && half < 2 * PLENARIES
    const round = plenary ? [null] : numbers(Math.min(delegations, meetings - turns.length))
    turns.push(...round.map((delegation) => ({ delegation, from, to: from + 150 * MINUTE })))
  }
  return turns
}

async function makeRooms(tag: string, people: number, delegations: number): Promise<void> {
  const hall = largeHall(people)
  await db().venue.createMany({
    data: ["人民会堂", "迎宾馆"].map((name, index) => ({ id: `${tag}venue-${index}`, name: `${tag}${name}` })),
  })
  await db().room.createMany({
    data: [
      {
        id: `${tag}great-hall`,
        venueId: `${tag}venue-0`,
        name: hall.name,
        layouts: [{ layout: "剧院式", capacity: people + 2 * PRESIDIUM }],
      },
      ...numbers(delegations).map((index) => ({
        id: `${tag}room-${index}`,
        venueId: `${tag}venue-1`,
        name: `第${index + 1}会议室`,
        layouts: [{ layout: "回形", capacity: Math.ceil(people / delegations) + 20 }],
      })),
    ],
  })
  await db().hall.create({ data: { roomId: `${tag}great-hall`, name: hall.name, description: hall } })
}

/** The draft as a version that is ready to be published, whatever the checks say of it. */
export async function uncheckedVersion(actor: UserActor, eventId: string) {
  const access = await eventFor(actor, eventId)
  if (!access) throw new Error("no event")
  const snapshot = planFormat.freeze(await draftPlan(db(), access.event))
  const by = { authorId: actor.id, authorName: actor.name }
  const { id } = await db().planVersion.create({
    data: { eventId, status: "CHECKED", draftRevision: access.event.draftRevision, snapshot, ...by },
  })
  return { id, event: access.event }
}

/** Publishes that. */
export async function publishUnchecked(actor: UserActor, eventId: string, now: Date): Promise<void> {
  const { id, event } = await uncheckedVersion(actor, eventId)
  await db().$transaction((tx) => publish(tx, actor, event, id, now, null), { timeout: 120_000 })
}
