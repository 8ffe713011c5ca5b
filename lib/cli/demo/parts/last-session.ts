import { setEventBody } from "@/lib/core/directory/store/event-people"
import { createEvent } from "@/lib/core/events/store/create"
import { draftRunSheet } from "@/lib/day/run-sheet/store/edit"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { dayAfter } from "@/lib/kernel/when/days"
import { DEFAULT_ZONE } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { at, minutesAfter, sessionStart, workingDayAfter } from "../days"
import { importRosterFile, importScheduleFile } from "../import-files"
import { admitAccounts, writeOpeningAgenda } from "../load-session"
import { must } from "../must"
import { bodyIdOf, type DemoOffice, listedIn } from "../office"
import { publishFirstVersion } from "../publish-first"
import { demoRoster } from "../sample-files"
import { seatMeetings } from "../seat-meetings"
import { shareOutTasks } from "../share-out-tasks"
import { electChairpersons } from "../steps/election"
import { lateLeave, powerCut } from "../steps/mishaps"
import { draftPaper, issuePaper } from "../steps/official-paper"
import { shareOutDuty, writePlans } from "../steps/precautions"
import { chooseProjects } from "../steps/projects"
import { approveLeave, enterReceipts } from "../steps/receipts"
import { beginSitting, callSteps, carryMotion, closeSitting } from "../steps/sitting"
import { finishDueTasks } from "../steps/tasks"

const scheduleOf = (first: string, second: string): string => `编号,会议名称,类型,日期,开始,结束,会场,参加范围,主持
1,第一次全体会议（开幕）,全体会议,${first},09:00,11:00,大礼堂,全体代表；列席人员,执行主席第一组
2,主席团会议,主席团会议,${first},15:00,16:00,主席团会议室,主席团,常务主席
3,第二次全体会议（选举、闭幕）,全体会议,${second},09:00,11:30,大礼堂,全体代表；列席人员,执行主席第二组
`

/** A session of two days with its people, seats and tasks. */
async function plan({ users, organiser }: DemoOffice, startsOn: string): Promise<string> {
  const endsOn = dayAfter(startsOn, 1)
  const titles = { title: "云溪县第十九届人民代表大会第一次会议", shortTitle: "县十九届人大一次会议" }
  const { eventId } = must("event", await createEvent(organiser, { ...titles, startsOn, endsOn, zone: DEFAULT_ZONE }))
  await admitAccounts(users, eventId)
  must("body", await setEventBody(organiser, { eventId, bodyId: await bodyIdOf("congress") }))
  const roster = await demoRoster()
  must("roster", await importRosterFile(organiser, eventId, roster.bytes, roster.name))
  must(
    "schedule",
    await importScheduleFile(organiser, eventId, Buffer.from(scheduleOf(startsOn, endsOn)), "schedule.csv"),
  )
  await writeOpeningAgenda(organiser, eventId, "1")
  await seatMeetings(organiser, eventId)
  await shareOutTasks(organiser, eventId)
  return eventId
}

/** Last year's session, from its notice to its closing. */
export async function lastSession(office: DemoOffice): Promise<void> {
  const { organiser, checker } = office
  const firstDay = sessionStart(dayAfter(office.today, -365), -1)
  const before = (workingDays: number, time = "10:00"): Date => at(workingDayAfter(firstDay, -workingDays), time)
  const eventId = await plan(office, firstDay)
  const meetingId = async (code: string): Promise<string> =>
    (await db().meeting.findFirstOrThrow({ where: { eventId, code } })).id
  const opening = await meetingId("1")
  const closing = await meetingId("3")
  const afterwards = at(dayAfter(firstDay, 2), "00:00")
  await finishDueTasks(office, eventId, afterwards)

  await publishFirstVersion(organiser, checker, eventId, before(26))
  await draftPaper(office, eventId)
  await issuePaper(office, eventId, before(25))
  const deputies = await listedIn(eventId, "DEPUTY")
  const leave = deputies.filter((_, index) => index % 50 === 49)
  const attend = [...deputies.filter((deputy) => !leave.includes(deputy)), ...(await listedIn(eventId, "OBSERVER"))]
  await enterReceipts(office, eventId, { attend, leave }, before(10))
  await approveLeave(office, eventId, before(9))
  await shareOutDuty(office, eventId, before(5))
  await writePlans(office, eventId, before(5))
  must(
    "run sheet",
    await draftRunSheet(organiser, { eventId, meetingId: opening, template: "opening", revision: null }),
  )
  await lateLeave(office, eventId, must("deputy", deputies[100]), before(1))
  for (const kind of ["name-cards", "sign-in"]) {
    const paper = documentInput.parse({ kind, meeting: await meetingId("2") })
    must(kind, await printDocument(organiser, eventId, paper, { now: before(1, "15:00"), locale: DEFAULT_LOCALE }))
  }
  // The late change has brought tasks of its own.
  await finishDueTasks(office, eventId, afterwards)

  const first = await beginSitting(office, opening, deputies.slice(120, 122))
  await carryMotion(office, first, "大会选举办法")
  await callSteps(office, first, first.endsAt)
  await powerCut(office, eventId, minutesAfter(first.endsAt, 90))
  await closeSitting(office, await beginSitting(office, await meetingId("2")))
  const last = await beginSitting(office, closing, deputies.slice(120, 121))
  await electChairpersons(office, last)
  await chooseProjects(office, last)
  await carryMotion(office, last, "关于政府工作报告的决议")
  await closeSitting(office, last)
}
