import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference } from "./conference"

freshDatabase()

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
