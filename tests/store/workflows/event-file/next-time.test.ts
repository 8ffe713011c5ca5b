import { expect, test } from "vitest"
import { copyEvent } from "@/lib/core/events/store/create"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { nextTime } from "@/lib/workflows/event-file/schema/file"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { freshDatabase } from "@/tests/support/database"
import { lateDesk } from "../late-change/desk"
import { accepted, NOW } from "../publishing/flow"

freshDatabase()
const title = "云溪县第十九届人民代表大会第三次会议"

async function startOf(eventId: string) {
  const { shortTitle, settings, members, tasks } = await db().event.findUniqueOrThrow({
    where: { id: eventId },
    include: { members: { include: { user: true } }, tasks: true },
  })
  const seated = await db().person.findMany({ where: { participations: { some: { eventId, seats: { some: {} } } } } })
  return {
    shortTitle,
    settings,
    roles: members.map(({ user }) => user.role).sort(),
    tasks: tasks.map((task) => task.title).sort(),
    seated: seated.map(({ name }) => name).sort(),
  }
}

test("next year's copy starts clean after late changes, with its checker, short name and ordinal", async () => {
  const { session, idOf, asked, confirm } = await lateDesk()
  const { eventId, organiser, outsider } = session
  const copy = async (actor: UserActor, startsOn: string) => {
    const file = await exportEvent(organiser, eventId, { personalData: true, packed: false }, NOW)
    return accepted(await uploadEvent(actor, file?.bytes ?? Buffer.of(), nextTime.parse({ startsOn, title }), NOW))
  }
  // Only somebody who is no deputy may send a substitute.
  await db().participation.update({ where: { id: idOf("赵四") }, data: { category: "OBSERVER" } })
  await db().meetingScope.create({
    data: { meetingId: session.opening, role: "ATTEND", kind: "CATEGORY", ref: "OBSERVER" },
  })
  const before = await startOf(eventId)
  const untouched = await copy(outsider, "2030-01-12")
  expect(untouched.reseated).toEqual([])
  expect((await startOf(untouched.eventId)).roles).toEqual(["ORGANISER"])

  const away = { scope: "event", reason: "住院", approvedBy: "李秋实" }
  accepted(await confirm(asked({ what: "leave", who: idOf("王伟"), ...away }), { publish: false }))
  const substitute = { what: "substitute", who: idOf("赵四"), ...away, name: "孙立", post: "副镇长" }
  accepted(await confirm(asked(substitute), { publish: false }))
  const changed = await startOf(eventId)
  expect(changed.tasks.length).toBeGreaterThan(before.tasks.length)
  expect(changed.seated).not.toContain("王伟")

  const next = await copy(organiser, "2028-01-12")
  const kept = { shortTitle: "县人大三次会议", settings: { sessionOfTerm: 3 }, roles: ["CHECKER", "ORGANISER"] }
  expect(next).toMatchObject({ title, people: 5, reseated: ["第一次全体会议"] })
  expect(await startOf(next.eventId)).toMatchObject({ ...kept, tasks: before.tasks, seated: before.seated })

  const empty = accepted(await copyEvent(organiser, { eventId, title, startsOn: "2029-01-10", endsOn: "2029-01-11" }))
  expect(await startOf(empty.eventId)).toMatchObject(kept)
}, 60_000)
