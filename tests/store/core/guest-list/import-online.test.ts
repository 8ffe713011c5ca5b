import { expect, test } from "vitest"
import { openQuestions } from "@/lib/core/imports/schema/preview"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference } from "./conference"

freshDatabase({ forEachTest: true })

test("a reply of Online is a yes of somebody who attends online, also in a second file", async () => {
  const { eventId, addPeople, table } = await conference()
  const fileOf = (ann, tom) =>
    `Name,Email,Attending\nAnn Young,ann@example.org,${ann}\nTom Reed,tom@example.org,${tom}\nEve Hill,eve@example.org,No`
  const online = async () =>
    (await db().participation.findMany({ where: { eventId, attendsOnline: true }, include: { person: true } })).map(
      ({ person }) => person.name,
    )

  accepted(await addPeople(fileOf("Online", "In person")))
  expect(await table()).toMatchObject({
    "Ann Young": { Reply: "Coming" },
    "Tom Reed": { Reply: "Coming" },
    "Eve Hill": { Reply: "Declined" },
  })
  expect(await online()).toEqual(["Ann Young"])
  accepted(await addPeople(fileOf("Yes", "Online")))
  expect(await online()).toEqual(["Tom Reed"])
})

test.each([
  ["参会方式", "线上", "现场", []],
  ["参会方式", "线上", "请假", []],
  ["备注", "在外务工，线上参加", "线上报名", []],
  ["In person / online", "Zoom", "In person", ["betrayed"]],
])("the column %s says who attends online", async (heading, ann, tom, asked) => {
  const { eventId, addPeople, preview } = await conference()
  const file = `Name,${heading}\nAnn Young,${ann}\nTom Reed,${tom}`
  const questions = openQuestions(await preview(file))
  expect(questions.map(({ code }) => code)).toEqual(asked)
  const answers = Object.fromEntries(questions.map(({ key }) => [key, "attendsOnline"]))
  accepted(await addPeople(file, answers))
  const online = await db().participation.findMany({
    where: { eventId, attendsOnline: true },
    include: { person: true },
  })
  expect(online.map(({ person }) => person.name)).toEqual(["Ann Young"])
})
