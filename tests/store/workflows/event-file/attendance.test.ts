import { expect, it } from "vitest"
import { attendanceOf } from "@/lib/day/absence-rules/queries/records"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { onTheDay, openingDay } from "@/tests/store/day/attendance/day"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "../publishing/flow"

freshDatabase()

it("a file brings the attendance of new people, and adds nothing to that of people who are known", async () => {
  const day = await openingDay()
  const now = onTheDay("11:00")
  await day.enter(["李龚"])
  accepted(await changeMeetingState(day.organiser, { ...day.ask, to: "closed", time: "10:30" }, now))
  const file = await exportEvent(day.organiser, day.eventId, { personalData: true, packed: true }, now)
  const importAs = async (actor: UserActor) =>
    accepted(await uploadEvent(actor, file?.bytes ?? Buffer.of(), { startsOn: "", title: "" }, now)).eventId
  async function standingsIn(eventId: string) {
    const personIds = (await db().participation.findMany({ where: { eventId } })).map(({ personId }) => personId)
    return (await attendanceOf(personIds, "2027-01-01", now, { eventId: "", mayRead: () => true }))
      .map(({ standing }) => standing)
      .sort()
  }
  const once = ["absent", "absent", "absent", "present"]
  expect(await standingsIn(day.eventId)).toEqual(once)
  expect(await standingsIn(await importAs(day.outsider))).toEqual(once)
  await importAs(day.organiser)
  expect(await standingsIn(day.eventId)).toEqual(once)
})
