// A meeting of the session changes, or the small meeting does.

import * as schedule from "@/app/(office)/events/[eventId]/schedule/actions"
import { confirmScheduleAction } from "@/app/(office)/events/[eventId]/schedule/import/actions"
import { correctMeetingAction } from "@/app/(office)/meetings/actions"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { seenSchedule } from "@/tests/support/imports/schedule"
import { inHistory } from "./publishing"
import type { Meeting } from "./reading"
import { csv } from "./session"
import { atDesk, type Done, present, type Scene, type Step, step } from "./step"
import { byApi, press } from "./ways"

const ZONE = "Asia/Shanghai"
const MINUTE = 60_000

/** One of the meetings with these codes. */
export const meetingAmong = ({ reading, pick }: Scene, ...codes: string[]): Meeting => {
  const code = pick(codes)
  return reading.meetings.find((meeting) => meeting.code === code)
}
const smallMeeting = ({ reading, smallId }: Scene): Meeting => reading.meetings.find(({ id }) => id === smallId)
export const timesOf = ({ from, to }: Meeting) => ({
  day: dayOf(new Date(from), ZONE),
  from: timeOf(new Date(from), ZONE),
  to: timeOf(new Date(to), ZONE),
})
const seen = async ({ id, eventId }: Meeting) => {
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id } })
  return { eventId, meetingId: id, revision }
}

type Changing = (scene: Scene, meeting: Meeting) => Promise<Meeting>
export const CHANGES = {
  moved: async ({ pick }, meeting) => {
    const later = pick([5, 10]) * MINUTE
    return { ...meeting, from: meeting.from + later, to: meeting.to + later }
  },
  lengthened: async ({ pick }, meeting) => ({ ...meeting, to: meeting.to + pick([5, 10]) * MINUTE }),
  relocated: async ({ pick, reading }, meeting) => {
    const id = { notIn: reading.holds.map(({ subjectId }) => subjectId) }
    const room = pick(await db().room.findMany({ where: { id }, orderBy: { position: "asc" } }))
    return { ...meeting, roomId: room.id, room: room.name }
  },
} satisfies Record<string, Changing>

const inSchedule = async (scene: Scene, act: () => Promise<unknown>): Promise<Done> => ({
  inDraft: true,
  undo: await inHistory(scene, act),
})

export async function drag({ organiser }: Scene, is: Meeting): Promise<void> {
  const { eventId, ...meeting } = await seen(is)
  const moves = [{ ...meeting, from: is.from / MINUTE, to: is.to / MINUTE, roomId: is.roomId }]
  await press(organiser, schedule.moveMeetingsAction, { eventId, moves })
}

export async function fillIn({ organiser }: Scene, is: Meeting): Promise<void> {
  const { code, title, kind, layout, scopeText, chairText } = await db().meeting.findUniqueOrThrow({
    where: { id: is.id },
  })
  const form = { code, title, kind, layout, scopeText, chairText, roomId: is.roomId, ...timesOf(is) }
  await press(organiser, schedule.updateMeetingAction, { ...(await seen(is)), ...form })
}

export async function importRow({ organiser, eventId }: Scene, is: Meeting): Promise<void> {
  const { day, from, to } = timesOf(is)
  const bytes = csv([
    ["编号", "日期", "开始", "结束", "会议名称", "地点"],
    [is.code, day, from, to, is.title, is.room],
  ])
  const { digest } = await seenSchedule(organiser, eventId, { name: "schedule.csv", bytes })
  await press(organiser, confirmScheduleAction, {
    eventId,
    file: new File([new Uint8Array(bytes)], "schedule.csv"),
    answers: {},
    digest,
  })
}

const patch = ({ token }: Scene, { id, from, to, roomId, agenda }: Meeting) =>
  byApi(token, `PATCH /meetings/${id}`, { startsAt: new Date(from), endsAt: new Date(to), roomId, agenda })

/** 更正 of the small meeting. */
async function correct({ organiser, smallId }: Scene, change: object): Promise<void> {
  const small = await smallMeetingFor(organiser, smallId)
  const form = { ...(await formOfMeeting(organiser, small)), meetingId: smallId, revision: small.meeting.revision }
  await press(organiser, correctMeetingAction, { ...form, ...change })
}

/** An import or a correction can also be taken back by saving what was. */
async function bySavingAgain<T>(save: (value: T) => Promise<unknown>, was: T, is: T): Promise<Done> {
  await save(is)
  return { undo: () => save(was) }
}

/** A meeting's start, length and room change by the same ways. The plenaries stay in their hall. */
function placed(kind: keyof typeof CHANGES): Step[] {
  const codes = kind === "relocated" ? ["D0", "D2"] : ["Q1", "Q2", "D2"]
  const changed = (scene: Scene, ...among: string[]) => CHANGES[kind](scene, meetingAmong(scene, ...among))
  return [
    step(kind, "board", "a meeting", (scene) =>
      inSchedule(scene, async () => drag(scene, await changed(scene, ...codes))),
    ),
    step(kind, "form", "a debate", (scene) => inSchedule(scene, async () => fillIn(scene, await changed(scene, "D2")))),
    step(kind, "import", "a meeting", async (scene) => {
      // An import leaves alone what was changed by hand, so it has a meeting of its own.
      const was = meetingAmong(scene, "D1")
      const done = await bySavingAgain((meeting) => importRow(scene, meeting), was, await CHANGES[kind](scene, was))
      return { ...done, inDraft: true }
    }),
    step(kind, "API", "the small meeting", async (scene) => {
      const was = smallMeeting(scene)
      return bySavingAgain((meeting) => patch(scene, meeting), was, await CHANGES[kind](scene, was))
    }),
  ]
}

export async function movedAtDesk(scene: Scene, is: Meeting, roomId = ""): Promise<Done> {
  const { day, from } = timesOf(is)
  return atDesk(scene, { what: "time", meetingId: is.id, day, from, roomId })
}

async function smallList(scene: Scene, change: (personIds: readonly string[]) => string[]): Promise<Done> {
  const { organiser, smallId, token } = scene
  const { personIds } = await formOfMeeting(organiser, await smallMeetingFor(organiser, smallId))
  return bySavingAgain(
    (ids) => byApi(token, `PATCH /meetings/${smallId}`, { personIds: ids }),
    personIds,
    change(personIds),
  )
}

export const MEETING_STEPS: readonly Step[] = [
  ...placed("moved"),
  ...placed("lengthened"),
  ...placed("relocated"),
  step("moved", "desk", "a plenary", async (scene) =>
    movedAtDesk(scene, await CHANGES.moved(scene, meetingAmong(scene, "Q1", "Q2"))),
  ),
  step("moved", "form", "the small meeting", async (scene) => {
    const was = smallMeeting(scene)
    return bySavingAgain((meeting) => correct(scene, timesOf(meeting)), was, await CHANGES.moved(scene, was))
  }),
  step("relocated", "desk", "a debate", async (scene) => {
    const is = await CHANGES.relocated(scene, meetingAmong(scene, "D0", "D2"))
    return movedAtDesk(scene, is, is.roomId)
  }),
  step("cancelled", "form", "it is cancelled", (scene) =>
    inSchedule(scene, async () =>
      press(scene.organiser, schedule.cancelMeetingAction, await seen(meetingAmong(scene, "Z0"))),
    ),
  ),
  step("cancelled", "board", "it is deleted", (scene) => {
    const { eventId, id: meetingId } = meetingAmong(scene, "Z1")
    return inSchedule(scene, () =>
      press(scene.organiser, schedule.deleteMeetingAction, { eventId, meetingId, confirmed: true }),
    )
  }),
  step("agendaChanged", "form", "a plenary", async (scene) => {
    const agenda = { ...(await seen(meetingAmong(scene, "Q1", "Q2"))), items: [{ title: "通过决议", minutes: 20 }] }
    return inSchedule(scene, () => press(scene.organiser, schedule.setAgendaAction, agenda))
  }),
  step("agendaChanged", "API", "the small meeting", (scene) => {
    const was = smallMeeting(scene)
    return bySavingAgain((meeting) => patch(scene, meeting), was, { ...was, agenda: [...was.agenda, "研究人事事项"] })
  }),
  step("added", "API", "to the small meeting", (scene) =>
    smallList(scene, (ids) => [
      ...ids,
      scene.pick(present(scene).filter(({ personId }) => !ids.includes(personId))).personId,
    ]),
  ),
  step("removed", "API", "from the small meeting", (scene) => smallList(scene, (ids) => ids.toSpliced(1, 1))),
]

/** The API cannot restore a small meeting that it has called off, which makes this the last step of all. */
export const LAST_STEP: Step = step("cancelled", "API", "the small meeting", async ({ token, smallId }) => {
  await byApi(token, `DELETE /meetings/${smallId}`)
  return { undo: () => Promise.reject(new Error("It cannot be taken back.")) }
})
