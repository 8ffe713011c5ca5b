import type { UserActor } from "@/lib/kernel/actor"
import { appointmentInput, type CreateBooking, closureInput, createBookingInput } from "@/lib/schedule/bookings/schema"
import { createAppointment } from "@/lib/schedule/bookings/store/appointments"
import { createClosure } from "@/lib/schedule/bookings/store/closures"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { at, workingDayAfter } from "../days"
import { must } from "../must"
import { bodyIdOf, type DemoOffice, listedIn } from "../office"
import { roomId } from "../own-room"
import { enterReceipts } from "../steps/receipts"
import { callMeeting } from "../steps/small-meeting"
import { startOfToday } from "./committee-meetings"
import { COMMITTEE_ROOM } from "./premises"

/** The next five working days: small meetings, bookings, a closure, and the leaders' appointments. */
export async function thisWeek(office: DemoOffice): Promise<void> {
  const { today, organiser, clerk } = office
  const day = (count: number): string => workingDayAfter(today, count)
  const small = await roomId("机关小会议室")
  const large = await roomId(COMMITTEE_ROOM)
  const called = at(day(-1), "09:00")

  const chairs = {
    title: "第十二次主任会议",
    bodyId: await bodyIdOf("chairpersons"),
    agenda: "研究人代会筹备工作\n研究下年度监督工作计划",
  }
  const { eventId } = await callMeeting(
    office,
    { ...chairs, roomId: small, day: day(1), from: "09:00", to: "10:30" },
    called,
  )
  const leaders = await listedIn(eventId, "DEPUTY")
  await enterReceipts(office, eventId, { attend: leaders.slice(0, 3), leave: leaders.slice(4) }, at(day(-1), "15:00"))
  const staff = { title: "机关工作例会", bodyId: await bodyIdOf("staff"), agenda: "通报上周工作\n安排本周工作" }
  const names = "列席：县财政局负责同志\n列席：县公安局负责同志\n列席：县交通运输局负责同志"
  await callMeeting(office, { ...staff, names, roomId: large, day: day(2), from: "15:00", to: "16:00" }, called)

  const book = async (actor: UserActor, input: Partial<CreateBooking>): Promise<void> => {
    must("booking", await createBooking(actor, createBookingInput.parse(input), called))
  }
  const people = leaders.slice(1, 2).map(({ personId }) => ({ personId, required: true }))
  await book(organiser, {
    title: "代表建议办理工作座谈会",
    roomId: large,
    day: day(3),
    from: "09:00",
    to: "11:00",
    expected: 20,
    people,
  })
  await book(organiser, {
    title: "人事工作专题会",
    roomId: small,
    day: day(4),
    from: "15:00",
    to: "16:00",
    confidential: true,
  })
  await book(clerk, { title: "大会服务人员培训", roomId: large, day: day(5), from: "09:00", to: "11:00", expected: 30 })
  // This booking waits for the approval of the room's keeper.
  await book(clerk, { title: "离退休干部座谈会", roomId: small, day: day(3), from: "14:30", to: "16:00", expected: 12 })
  const repair = { title: "音响检修", roomId: await roomId("大礼堂"), day: day(2), from: "08:00", to: "18:00" }
  must("closure", await createClosure(organiser, closureInput.parse(repair), called))

  const besideCommittee =
    startOfToday(office) < at(today, "12:00") ? { from: "16:00", to: "17:30" } : { from: "09:00", to: "11:00" }
  const appointments = [
    { leader: 0, title: "走访基层代表", day: today, ...besideCommittee },
    { leader: 2, title: "调研代表联络站建设", day: today, ...besideCommittee },
    { leader: 0, title: "赴市人大常委会参加会议", day: day(4), from: "08:00", to: "18:00" },
  ]
  for (const { leader, ...fields } of appointments) {
    const { personId } = must("leader", leaders[leader])
    must(fields.title, await createAppointment(organiser, appointmentInput.parse({ ...fields, personId })))
  }
}
