// @module-tag long
import { expect, test } from "vitest"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { loadChangeForm } from "@/lib/workflows/late-change/queries/form"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { accepted } from "../publishing/flow"
import { lateDesk, later } from "./desk"

freshDatabase()

test("the desk lists a slot once, with its groups", async () => {
  const { eventId, organiser } = await smallSession()
  const span = { startsAt: at("2027-01-14", "09:00"), endsAt: at("2027-01-14", "10:00") }
  for (const position of [1, 2])
    await db().meeting.create({ data: { eventId, kind: "OTHER", title: `第${position}组讨论`, position, ...span } })
  const { places } = await loadChangeForm(organiser, eventId, {}, at("2027-01-13", "12:00"))
  expect(places.meetings).toMatchObject([
    { title: "代表团审议", groups: [] },
    { title: "分组讨论", groups: [{ name: "第1组" }, { name: "第2组" }] },
  ])
})

test("a newcomer is offered the groups of a slot", async () => {
  const groupIds: string[] = []
  const { session, asked, desk, confirm } = await lateDesk(async ({ eventId, people, opening }) => {
    const { roomId } = await db().meeting.findUniqueOrThrow({ where: { id: opening } })
    const { venueId, layouts } = await db().room.findUniqueOrThrow({ where: { id: roomId } })
    const span = { startsAt: at("2027-01-14", "09:00"), endsAt: at("2027-01-14", "10:00") }
    for (const [side, name] of ["North", "South"].entries()) {
      const room = await db().room.create({ data: { venueId, name, layouts } })
      const create = Object.values(people)
        .filter((_, index) => index % 2 === side)
        .map((participationId, position) => ({ role: "ATTEND", kind: "PERSON", participationId, position }) as const)
      const data = { eventId, title: `${name} breakout`, roomId: room.id, position: side, scopes: { create }, ...span }
      groupIds.push((await db().meeting.create({ data: { ...data, kind: "OTHER", scopeText: name } })).id)
    }
  })
  const { eventId, organiser } = session
  await db().event.update({ where: { id: eventId }, data: { settings: initialSettings("ordinary") } })
  const south = async () =>
    (await latestPublished(db(), eventId)).snapshot.meetings.find(({ id }) => id === groupIds[1]).attend
  const before = await south()
  const joins = { what: "joins", name: "Ann Lee", category: "DEPUTY" }
  const line = (await desk(asked(joins))).lines.answers.find(({ by }) => by === "meetings.groups").lines.at(-1)
  expect(line).toMatchObject({ tone: "warning", choice: { options: ["", ...groupIds].map((value) => ({ value })) } })

  const { changeId } = accepted(await confirm(asked(joins, { answers: { [`meetings:${line.key}`]: groupIds[1] } })))
  expect(await south()).toHaveLength(before.length + 1)
  expect(await db().notice.findFirst({ where: { eventId, version: { number: 2 } } })).toMatchObject({
    title: "会议安排变更通知",
  })
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(6)))
  expect(await south()).toEqual(before)
})

test("at a congress, a newcomer without a delegation is offered its meeting", async () => {
  const { session, asked, desk } = await lateDesk()
  const { answers } = (await desk(asked({ what: "joins", name: "方晓", category: "DEPUTY" }))).lines
  expect(answers.find(({ by }) => by === "meetings.groups").lines).toMatchObject([
    { key: `attends ${session.debate}`, ticked: false },
  ])
})
