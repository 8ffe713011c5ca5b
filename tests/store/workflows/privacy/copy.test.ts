import { beforeAll, expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { heldAbout } from "@/lib/workflows/privacy/queries/held"
import { freshDatabase } from "@/tests/support/database"
import { NOW, published } from "../publishing/flow"
import { type SmallSession, smallSession } from "../publishing/session"

freshDatabase()
let session: SmallSession
beforeAll(async () => {
  session = await smallSession()
  await published(session)
  await db().event.updateMany({ data: { zone: "Europe/Berlin" } })
  await db().register.create({ data: { eventId: session.eventId, meetingId: session.opening } })
})

type Ids = { eventId: string; personId: string; participationId: string; meetingId: string; otherId: string }

async function newcomer(name: string): Promise<Ids> {
  const { eventId, opening: meetingId } = session
  const { id: personId } = await db().person.create({ data: { name } })
  const { id } = await db().participation.create({ data: { eventId, personId, category: "STAFF" } })
  return { eventId, personId, participationId: id, meetingId, otherId: session.people.李龚 ?? "" }
}
const copyOf = async ({ eventId, personId, participationId: id }: Ids, locale: "zh-CN" | "en" = "zh-CN") =>
  (await heldAbout({ personId, name: "", participations: [{ id, eventId }] }, locale, () => "")).map((line) =>
    line.join(" "),
  )

const span = { startsAt: NOW, endsAt: new Date(+NOW + 60_000) }
const answer = { answer: "SUBSTITUTE", saidAt: NOW, saidById: "", saidByName: "" } as const
const task = (role: string) => (ids: Ids) =>
  db().task.create({ data: { eventId: ids.eventId, kind: "OTHER", title: "布置", [role]: ids.participationId } })
const lead = (role: string, area: string) => (ids: Ids) =>
  db().areaLead.create({ data: { eventId: ids.eventId, area, [role]: ids.participationId } })
const plan = (role: string) => (ids: Ids) =>
  db().contingencyPlan.create({
    data: { eventId: ids.eventId, title: role, trigger: "", reportMinutes: 5, [role]: ids.participationId },
  })

/** For each column that points at a person and is worded by its noun: a row with it. */
const ROWS: Readonly<Record<string, (ids: Ids) => Promise<unknown>>> = {
  "AbsenceDecision.personId": ({ personId }) =>
    db().absenceDecision.create({
      data: {
        personId,
        proposalKey: "",
        statement: "",
        outcome: "dismissed",
        deciders: "",
        decidedOn: "",
        byName: "",
        at: NOW,
      },
    }),
  "AreaLead.backupId": lead("backupId", "seats"),
  "AreaLead.leaderId": lead("leaderId", "cards"),
  "AreaLead.ownerId": lead("ownerId", "venue"),
  "BookingPerson.personId": async ({ personId }) => {
    const { id: roomId } = await db().room.findFirstOrThrow()
    const people = { create: { personId } }
    return db().booking.create({ data: { roomId, title: "例会", ...span, bookedById: "", bookedByName: "", people } })
  },
  "Arrival.participationId": ({ participationId }) => db().arrival.create({ data: { participationId, dueAt: NOW } }),
  "Boarding.participationId": async ({ eventId, meetingId, participationId }) => {
    const boardings = { create: { participationId, leg: "out", mark: "aboard", at: NOW } }
    const runs = { create: { meetingId, before: 40, minutes: 15, boardings } }
    return db().bus.create({ data: { eventId, name: "2号车", seats: 9, runs } })
  },
  "Bus.leaderId": ({ eventId, participationId: leaderId }) =>
    db().bus.create({ data: { eventId, name: "1号车", seats: 9, leaderId } }),
  "BusRider.participationId": ({ participationId }) => db().busRider.create({ data: { participationId } }),
  "RideChoice.participationId": ({ participationId, meetingId }) =>
    db().rideChoice.create({ data: { participationId, meetingId } }),
  "MealChoice.participationId": ({ eventId, participationId }) =>
    db().sitting.create({
      data: { eventId, name: "午餐", ...span, choices: { create: { participationId, choice: "packed" } } },
    }),
  "ChannelChoice.participationId": ({ participationId }) =>
    db().channelChoice.create({ data: { participationId, channels: ["mail"] } }),
  "CheckInCard.participationId": ({ participationId }) =>
    db().checkInCard.create({ data: { participationId, digest: "" } }),
  "ContingencyPlan.backupId": plan("backupId"),
  "ContingencyPlan.ownerId": plan("ownerId"),
  "DutyLeave.participationId": ({ participationId }) => db().dutyLeave.create({ data: { participationId, ...span } }),
  "DutyMember.participationId": ({ participationId }) =>
    db().dutyMember.create({ data: { participationId, role: "staff" } }),
  "DutyShift.holderId": ({ eventId, participationId: holderId }) =>
    db().dutyShift.create({ data: { eventId, holderId, role: "staff", plannedAs: "", ...span } }),
  "ShiftHelper.participationId": ({ participationId }) => db().shiftHelper.create({ data: { participationId } }),
  "ShiftHolder.participationId": ({ eventId, participationId }) =>
    db().dutyShift.create({
      data: { eventId, role: "post", post: "签到台", plannedAs: "", ...span, holders: { create: { participationId } } },
    }),
  "EnteredAttendance.personId": ({ personId, eventId }) => {
    const record = { date: "2027-01-02", meeting: "视察", category: "activity", standing: "absent", approved: false }
    return db().enteredAttendance.create({
      data: { personId, eventId, ...record, reason: "", askedOn: "", byName: "" },
    })
  },
  "Invitation.participationId": ({ eventId, participationId, meetingId }) => {
    const sent = { id: "uid", email: "a@example.cn", sequence: 0, cancelled: false, timing: "", wording: "" }
    return db().invitation.create({ data: { eventId, participationId, meetingId, ...sent } })
  },
  "MandateChange.participationId": ({ participationId }) =>
    db().mandateChange.create({ data: { participationId, cause: "resigned", at: NOW, basis: "" } }),
  "NoticeRecipient.participationId": ({ participationId, otherId }) =>
    db().noticeRecipient.updateMany({ where: { participationId: otherId }, data: { participationId } }),
  "Participation.standsForId": ({ participationId: id, otherId }) =>
    db().participation.update({ where: { id }, data: { standsForId: otherId } }),
  "PersonalLink.participationId": ({ participationId }) =>
    db().personalLink.create({ data: { participationId, tokenHash: "hash" } }),
  "RevisedEntry.participationId": ({ eventId, participationId }) =>
    db().revisedEntry.create({
      data: { eventId, participationId, meetingId: "deleted", title: "预备会议", startsAt: NOW, endsAt: NOW },
    }),
  "Presence.participationId": ({ participationId }) => db().presence.create({ data: { participationId, ...answer } }),
  "Presence.substituteId": ({ participationId, otherId }) =>
    db().presence.create({ data: { participationId: otherId, substituteId: participationId, ...answer } }),
  "PrintedBadge.participationId": ({ participationId }) =>
    db().printedBadge.create({ data: { participationId, mark: "" } }),
  "RegisterEntry.participationId": ({ participationId, meetingId }) => {
    const entry = { nonce: "n", number: 1, kind: "IN", way: "self", at: NOW, scannedAt: NOW, receivedAt: NOW }
    return db().registerEntry.create({ data: { participationId, meetingId, ...entry, byId: "", byName: "" } })
  },
  "Problem.participationId": async ({ eventId, participationId }) => {
    const problems = { create: { eventId, participationId, text: "没有钥匙", reportedAt: NOW } }
    return db().task.create({ data: { eventId, kind: "OTHER", title: "开门", problems } })
  },
  "RostrumConfirmation.participationId": ({ participationId, meetingId }) =>
    db().rostrumConfirmation.create({ data: { participationId, meetingId, at: NOW, byName: "" } }),
  "SeatHistory.personId": ({ personId }) =>
    db().seatHistory.create({ data: { personId, term: "第十九届", session: 1, row: 1, rows: 9 } }),
  "Task.backupId": task("backupId"),
  "Task.leaderId": task("leaderId"),
  "Task.ownerId": task("ownerId"),
  "TaskHelper.participationId": async ({ participationId }) =>
    db().taskHelper.create({ data: { participationId, taskId: (await db().task.findFirstOrThrow()).id } }),
  "UnitAgent.participationId": ({ eventId, participationId }) =>
    db().unitAgent.create({ data: { eventId, participationId, unit: "城关镇代表团", role: "liaison" } }),
  "UnitReply.participationId": ({ participationId }) =>
    db().unitReply.create({ data: { participationId, content: { answer: "ATTEND" }, authorName: "", at: NOW } }),
  "User.personId": ({ personId }) => db().user.update({ where: { id: session.clerk.id }, data: { personId } }),
}

it("a table whose noun words nothing is shown from its declaration, and not behind a personal link of one event", async () => {
  const ids = await newcomer("钱进")
  const members = { create: { personId: ids.personId, role: "委员", fromDay: "2022-01-20" } }
  await db().body.create({ data: { name: "县人大常委会", kind: "list", members } })
  expect(await copyOf(ids)).toContain("通讯录 2022-01-20 县人大常委会，委员")
  expect((await copyOf({ ...ids, personId: "" })).join()).not.toContain("县人大常委会")
})

it.each(Object.entries(ROWS))("%s is in the person's copy", async (relation, addRow) => {
  const ids = await newcomer(relation)
  const before = await copyOf(ids)
  await addRow(ids)
  expect((await copyOf(ids)).length).toBeGreaterThan(before.length)
})

it("so are appointments, and the ballots that name them once they are approved", async () => {
  const ids = await newcomer("孙立")
  const { eventId, meetingId, personId: subjectId } = ids
  const hold = { subjectKind: "PERSON", cause: "APPOINTMENT", causeId: "", title: "调研", exclusive: false }
  await db().occupancy.create({ data: { ...hold, subjectId, from: span.startsAt, to: span.endsAt } })
  for (const [state, id] of [
    ["draft", "县长"],
    ["approved", "副县长"],
  ] as const) {
    const setup = { posts: [{ id, office: "vice", round: "first", seats: 1, candidates: ["孙立"] }] }
    await db().election.create({ data: { eventId, meetingId, title: "选票", colour: "pink", state, setup } })
  }
  expect((await copyOf(ids)).filter((line) => /调研|县长/.test(line))).toEqual([
    expect.stringMatching(/^个人安排 .* 调研$/),
    "选举 候选人 选票，副县长",
  ])
})

it("times are those of the event's zone, and an English copy has English commas", async () => {
  const ids = await newcomer("Ada")
  const saidAt = new Date("2027-01-05T08:00:00Z")
  await db().presence.create({ data: { ...answer, participationId: ids.participationId, saidAt, reason: "ill" } })
  expect(await copyOf(ids, "en")).toContainEqual(expect.stringMatching(/^Attendance 2027-01-05 09:00 Answer: .*, ill$/))
})
