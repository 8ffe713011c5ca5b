import { DEMO_TITLE, loadSession } from "@/lib/cli/demo/load-session"
import { must } from "@/lib/cli/demo/must"
import { OFFICE_NAME, ownRoom, roomId } from "@/lib/cli/demo/own-room"
import { type DemoAccess, demoAccess, demoUsers } from "@/lib/cli/demo-data"
import { officeSettings } from "@/lib/core/office/schema"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import type { Role, UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import {
  appointmentInput,
  type CreateBooking,
  closureInput,
  createBookingInput,
  createSeriesInput,
} from "@/lib/schedule/bookings/schema"
import { createAppointment } from "@/lib/schedule/bookings/store/appointments"
import { createClosure } from "@/lib/schedule/bookings/store/closures"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { createSeries } from "@/lib/schedule/bookings/store/series"

/** The time at which these bookings are made, independent of the clock: the sample is set in January 2027. */
const BOOKED_AT = new Date("2026-12-21T02:00:00Z")

/**
 * The office's ordinary weeks around the session, created through the product's own stores: a weekly meeting of the
 * chairpersons, bookings of two people (one confidential, one waiting for approval), a closure and an appointment. None
 * of them is on a day of the session.
 */
async function ordinaryWeek(users: ReadonlyMap<Role, UserActor>, eventId: string): Promise<void> {
  const admin = must("administrator", users.get("ADMINISTRATOR"))
  const organiser = must("organiser", users.get("ORGANISER"))
  const clerk = must("clerk", users.get("CLERK"))
  const own = await ownRoom(organiser.id)
  const ninth = await roomId("第九会议室")
  const hall = await roomId("大礼堂")
  must("office", await updateOfficeSettings(admin, officeSettings.parse({ name: OFFICE_NAME })))

  const staff = await db().participation.findMany({
    where: { eventId, category: "STAFF" },
    orderBy: { listNumber: "asc" },
    select: { personId: true },
    take: 4,
  })
  const people = staff.map(({ personId }, n) => ({ personId, required: n < 3 }))
  const weekly = { day: "2027-01-04", from: "09:00", to: "10:30", rule: "FREQ=WEEKLY;BYDAY=MO;COUNT=4" }
  const chairs = createSeriesInput.parse({ roomId: own, title: "主任会议", layout: "回形", people, ...weekly })
  must("series", await createSeries(organiser, chairs, BOOKED_AT))

  const book = async (actor: UserActor, input: Partial<CreateBooking>): Promise<void> => {
    must("booking", await createBooking(actor, createBookingInput.parse(input), BOOKED_AT))
  }
  const large = { roomId: ninth, people: people.slice(0, 2) }
  await book(clerk, {
    ...large,
    title: "代表建议办理工作座谈会",
    day: "2027-01-06",
    from: "14:30",
    to: "16:00",
    expected: 15,
  })
  await book(organiser, {
    roomId: ninth,
    title: "人事工作专题会",
    day: "2027-01-08",
    from: "15:00",
    to: "16:00",
    confidential: true,
  })
  await book(clerk, {
    ...large,
    title: "大会服务人员培训",
    day: "2027-01-07",
    from: "09:00",
    to: "11:00",
    note: "签到、引导、材料发放",
  })
  // This booking waits for the approval of the room's keeper.
  await book(clerk, {
    roomId: own,
    title: "离退休干部座谈会",
    day: "2027-01-19",
    from: "09:30",
    to: "11:00",
    expected: 12,
  })

  const repair = { title: "音响检修", note: "会后例行检修", day: "2027-01-18", from: "08:00", to: "18:00" }
  must("block", await createClosure(organiser, closureInput.parse({ roomId: hall, ...repair }), BOOKED_AT))
  const first = staff[0]
  const away = { title: "赴市人大常委会参加会议", day: "2027-01-20", from: "08:00", to: "18:00" }
  if (first)
    must("appointment", await createAppointment(admin, appointmentInput.parse({ personId: first.personId, ...away })))
}

/** Loads the sample session on its fixed days, through the product's own stores. Can be repeated without effect. */
export async function loadDemo(): Promise<DemoAccess> {
  const users = await demoUsers()
  const known = await db().event.findFirst({ where: { title: DEMO_TITLE } })
  const event = known ?? (await loadSession(users))
  if (!known) await ordinaryWeek(users, event.id)
  return demoAccess(users, event.id)
}
