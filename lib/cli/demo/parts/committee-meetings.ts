import { putMember } from "@/lib/core/events/store/members"
import { draftRunSheet } from "@/lib/day/run-sheet/store/edit"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { DEFAULT_ZONE, dayOf, timeOf } from "@/lib/kernel/zoned"
import type { HeldMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { at, minutesAfter, workingDayAfter } from "../days"
import { must } from "../must"
import { bodyIdOf, type DemoOffice, listedIn } from "../office"
import { roomId } from "../own-room"
import { approveLeave, enterReceipts } from "../steps/receipts"
import { beginSitting, callSteps, carryMotion, closeSitting, nameSpeakers, type Sitting } from "../steps/sitting"
import { callMeeting, passNotice } from "../steps/small-meeting"
import { finishDueTasks } from "../steps/tasks"
import { COMMITTEE_ROOM } from "./premises"

const MINUTES = 180
const DAYS_BETWEEN = 60
const NUMERALS = "一二三四五六七"
/** What each meeting hears: those of the past, today's, and the next. */
const SUBJECTS = [
  "年度环境状况",
  "义务教育均衡发展",
  "上年度财政决算",
  "乡村振兴",
  "养老服务",
  "代表建议办理",
  "人代会筹备",
]
const PAST = SUBJECTS.length - 2

async function call(office: DemoOffice, index: number, startsAt: Date, now: Date): Promise<HeldMeeting> {
  const endsAt = minutesAfter(startsAt, MINUTES)
  const day = dayOf(startsAt, DEFAULT_ZONE)
  const endDay = dayOf(endsAt, DEFAULT_ZONE)
  const form = {
    title: `云溪县第十九届人大常委会第${NUMERALS[index]}次会议`,
    bodyId: await bodyIdOf("standing"),
    roomId: await roomId(COMMITTEE_ROOM),
    day,
    from: timeOf(startsAt, DEFAULT_ZONE),
    endDay: endDay === day ? "" : endDay,
    to: timeOf(endsAt, DEFAULT_ZONE),
    agenda: `听取和审议关于${SUBJECTS[index]}情况的报告\n审议人事任免事项`,
  }
  return callMeeting(office, form, now)
}

/** One meeting from its notice to its beginning. Another member is on leave each time, and the last one misses every other. */
async function begin(office: DemoOffice, index: number, startsAt: Date): Promise<Sitting> {
  const before = (workingDays: number): Date =>
    at(workingDayAfter(dayOf(startsAt, DEFAULT_ZONE), -workingDays), "10:00")
  const { eventId, meetingId } = await call(office, index, startsAt, before(8))
  await passNotice(office, eventId, minutesAfter(before(8), 30))
  const members = await listedIn(eventId, "DEPUTY")
  const leave = members.slice(6 + index, 7 + index)
  await enterReceipts(
    office,
    eventId,
    { attend: members.filter((member) => !leave.includes(member)), leave },
    before(4),
  )
  await approveLeave(office, eventId, before(3))
  await finishDueTasks(office, eventId, startsAt)
  return beginSitting(office, meetingId, index % 2 === 1 ? members.slice(-1) : [])
}

/** Today's meeting began about half an hour ago, though not before midnight. */
export const startOfToday = ({ now, today }: DemoOffice): Date =>
  fromMinutes(Math.max(Math.floor(toMinutes(now) / 10) * 10 - 30, toMinutes(at(today, "00:00"))))

/** The standing committee's series: a meeting every two months, one in session now, and the next with its checker. */
export async function committeeMeetings(office: DemoOffice): Promise<void> {
  const { now, today, organiser, users } = office
  for (let index = 0; index < PAST; index++) {
    const day = workingDayAfter(dayAfter(today, (index - PAST) * DAYS_BETWEEN), 1)
    const past = await begin(office, index, at(day, "08:30"))
    await carryMotion(office, past, `关于${SUBJECTS[index]}情况报告的审议意见`)
    await closeSitting(office, past)
  }

  const sitting = await begin(office, PAST, startOfToday(office))
  const door = must("door staff", users.get("DOOR"))
  must("door", await putMember(organiser, { eventId: sitting.meeting.eventId, userId: door.id, areas: [] }))
  must("run sheet", await draftRunSheet(organiser, { ...sitting.meeting, template: "committee", revision: null }))
  await nameSpeakers(office, sitting)
  await callSteps(office, sitting, now)

  await call(office, PAST + 1, at(workingDayAfter(today, 10), "08:30"), now)
}
