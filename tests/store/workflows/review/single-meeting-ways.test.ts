// @module-tag long
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest"
import ChangePage from "@/app/(office)/events/[eventId]/change/page"
import { decideAction, enterAnswerAction } from "@/app/(office)/events/[eventId]/notices/actions"
import { callOffMeetingAction, sendMeetingNoticeAction } from "@/app/(office)/meetings/actions"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { remindOfTasks } from "@/tests/support/reminders"
import { readOffice } from "../late-change/walk/reading"
import { atDesk } from "../late-change/walk/step"
import { byApi, fromPhone, press } from "../late-change/walk/ways"
import { addressOf, EVERYBODY, type SentMeeting, sentMeeting } from "../small-meetings/sent-meeting"

// The same change is made to a sent single meeting in every way that offers it. What people then hold and hear has to be the same.

freshDatabase()

let office: SentMeeting
beforeAll(async () => {
  office = await sentMeeting()
})
afterAll(() => void vi.restoreAllMocks())

const sendNotice = () => press(office.admin, sendMeetingNoticeAction, { meetingId: office.meetingId })

/** A newcomer has another id in each run, so people are named. */
async function resultOf(way: () => Promise<unknown>) {
  await office.reset()
  await way()
  await sendNotice()
  await remindOfTasks(clock.now())
  const { places, meetings, pages } = await readOffice()
  const nameOf = (id) => places.find((place) => place.id === id)?.name
  const tasks = await db().task.findMany()
  return {
    meetings,
    seats: await office.seats(),
    tasks: tasks.map(({ title, ownerId, dueAt, status }) => [title, nameOf(ownerId), +dueAt, status].join()).sort(),
    schedules: Object.fromEntries(Object.entries(pages).map(([id, lines]) => [nameOf(id), lines])),
    told: await office.deliver(),
  }
}

const patch = (change: object) => byApi(office.token, `PATCH /meetings/${office.meetingId}`, change)
const ABSENTEE = "丁一"
const absentee = () => office.placeOf(ABSENTEE)
const receipt = async (answer: object) =>
  byApi(office.token, "POST /receipts", { personId: (await absentee()).personId, eventId: office.eventId, ...answer })
const leaveWith = async (decision: "PENDING" | "APPROVED") =>
  (await db().presence.findFirstOrThrow({ where: { decision, endedAt: null } })).id
const approve = async () =>
  press(office.admin, decideAction, { presenceId: await leaveWith("PENDING"), decision: "APPROVED" })

async function leaveByApi(): Promise<void> {
  const { id } = await receipt({ answer: "LEAVE", reason: "住院" })
  await byApi(office.token, `POST /receipts/${id}/decisions`, { decision: "APPROVED", decidedBy: "李秋实" })
}

/** The leave has gone out, and they come after all. */
const back = (comeBack: () => Promise<unknown>) => async () => {
  await leaveByApi()
  await sendNotice()
  await office.deliver()
  await comeBack()
}

const FOUR = ["郑怀远", "丁一", "高峰", "沈军"]
const THREE = FOUR.filter((name) => name !== ABSENTEE)

/** `seated`: who has a seat afterwards. `told`: some of those who have to hear of it. */
const CASES: Record<string, { seated: string[]; told: string[]; ways: Record<string, () => Promise<unknown>> }> = {
  "it moves": {
    seated: FOUR,
    told: EVERYBODY,
    ways: {
      form: () => office.edit({ day: "2027-03-11", from: "14:00", to: "15:30" }),
      API: () => patch({ startsAt: "2027-03-11T14:00:00+08:00", endsAt: "2027-03-11T15:30:00+08:00" }),
    },
  },
  "it gets another room": {
    seated: FOUR,
    told: EVERYBODY,
    ways: { form: () => office.edit({ roomId: office.hallId }), API: () => patch({ roomId: office.hallId }) },
  },
  "it is cancelled": {
    seated: FOUR,
    told: EVERYBODY,
    ways: {
      button: async () => press(office.admin, callOffMeetingAction, await office.seen()),
      API: () => byApi(office.token, `DELETE /meetings/${office.meetingId}`),
    },
  },
  "somebody takes leave": {
    seated: THREE,
    told: [addressOf(ABSENTEE)],
    ways: {
      API: leaveByApi,
      phone: async () => {
        await fromPhone((await absentee()).id, "leave", { scope: "event", reason: "住院", version: "0" })
        await approve()
      },
      form: async () => {
        const { id } = await db().noticeRecipient.findFirstOrThrow({
          where: { participationId: (await absentee()).id },
        })
        await press(office.admin, enterAnswerAction, { recipientId: id, answer: "LEAVE", reason: "住院" })
        await approve()
      },
      desk: async () => {
        const leave = { what: "leave", scope: "event", reason: "住院", approvedBy: "李秋实" }
        await atDesk({ organiser: office.admin, eventId: office.eventId } as never, leave, (await absentee()) as never)
      },
    },
  },
  "somebody returns": {
    seated: FOUR,
    told: [addressOf(ABSENTEE)],
    ways: {
      API: back(() => receipt({ answer: "ATTEND" })),
      phone: back(async () =>
        fromPhone((await absentee()).id, "withdraw-leave", { presenceId: await leaveWith("APPROVED") }),
      ),
    },
  },
  "somebody is added": {
    seated: [...FOUR, "林芳"],
    told: [addressOf("林芳")],
    ways: {
      form: () => office.edit({ personIds: office.personIds }),
      API: () => patch({ personIds: office.personIds }),
    },
  },
  "somebody is removed": {
    seated: THREE,
    told: [addressOf(ABSENTEE)],
    ways: {
      form: () => office.edit({ without: [office.personIds[1]] }),
      API: () => patch({ personIds: office.personIds.slice(0, 4).toSpliced(1, 1) }),
    },
  },
}

describe.each(Object.entries(CASES))("%s", (_, { seated, told, ways }) => {
  const [[usual, first], ...others] = Object.entries(ways)
  let expected: Awaited<ReturnType<typeof resultOf>>
  beforeAll(async () => {
    expected = await resultOf(first)
  })

  test(`by ${usual}, which seats those who come and tells those concerned`, () => {
    expect(Object.keys(expected.seats).sort()).toEqual(seated.toSorted())
    expect(expected.told).toEqual(expect.arrayContaining(told))
  })
  test.each(others)(`by %s, with the result of ${usual}`, async (_, way) => {
    const result = await resultOf(way)
    for (const aspect of Object.keys(expected)) expect.soft(result[aspect], aspect).toEqual(expected[aspect])
  })
})

test.each(["time", "hall", "days"])("the late-change page leads to the edit form for a change of %s", async (what) => {
  await office.reset()
  // This signs the user in.
  await sendNotice()
  const page = ChangePage({
    params: Promise.resolve({ eventId: office.eventId }),
    searchParams: Promise.resolve({ what }),
  })
  await expect(page).rejects.toMatchObject({ digest: expect.stringContaining(`/meetings/${office.meetingId}/edit`) })
})
