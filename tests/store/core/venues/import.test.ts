import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { previewVenues } from "@/lib/core/venues/queries/import"
import { search } from "@/lib/core/venues/queries/search"
import { importVenues } from "@/lib/core/venues/store/import"
import { readSketchFile } from "@/lib/core/venues/store/sketch"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { encode } from "@/tests/support/encode"
import { expectWayBack, newestStep, notedRows, turnStep } from "@/tests/support/row-steps"

freshDatabase({ forEachTest: true })

async function upload(actor: UserActor, content: string | Uint8Array, name = "表.csv") {
  const input = { file: { name, bytes: Buffer.from(content) }, answers: {} }
  const { digest } = accepted(await previewVenues(actor, input))
  return importVenues(actor, { ...input, digest })
}

test("rooms, travel times, kept columns and the margins of holds go back and forth", async () => {
  const { organiser, opening } = await smallSession()
  const { room } = await db().meeting.findUniqueOrThrow({
    where: { id: opening },
    include: { room: { include: { venue: true } } },
  })
  await expectWayBack(
    organiser,
    [
      () =>
        upload(
          organiser,
          `场馆,会场,布置时间,地址,管理员\n${room.venue.name},${room.name},${room.setUpMinutes + 5},中山路9号,何立秋`,
        ),
      () => upload(organiser, readFileSync("prisma/sample/county-session/rooms.xlsx"), "rooms.xlsx"),
    ],
    async () => ({ ...(await notedRows()), Event: null }),
  )
  expect(await search({ actor: organiser, query: "何立秋", best: () => [] })).toMatchObject([{ key: room.id }])
})

test("the preview states the detected encoding, and the import takes the one that is chosen instead", async () => {
  const { organiser } = await smallSession()
  const file = { name: "rooms.csv", bytes: encode("Venue,Room,Capacity\n圓山飯店,國際廳,20", "big5") }
  const { questions } = accepted(await previewVenues(organiser, { file, answers: {} }))
  expect(questions.find(({ key }) => key === "encoding")).toMatchObject({
    by: "assumption",
    options: expect.arrayContaining([{ id: "big5", label: "圓山飯店 國際廳 (BIG5)" }]),
  })
  const input = { file, answers: { encoding: "big5" } }
  const { digest } = accepted(await previewVenues(organiser, input))
  accepted(await importVenues(organiser, { ...input, digest }))
  expect(await db().room.findMany({ where: { venue: { name: "圓山飯店" } } })).toMatchObject([{ name: "國際廳" }])
})

test("the hall editor gets the text of a JSON file in GB18030", async () => {
  const { organiser } = await smallSession()
  const json = '{"name":"大会堂"}'
  expect(accepted(await readSketchFile(organiser, encode(json, "gb18030"), "hall.json"))).toEqual({ json })
})

test("the undo leaves a room that was changed or closed since, and only those who edit venues may turn it", async () => {
  const { organiser, clerk } = await smallSession()
  accepted(await upload(organiser, "场馆,会场,容量\n党校,一厅,20\n党校,二厅,20\n党校,三厅,20"))
  const step = await newestStep()
  const where = { venue: { name: "党校" } }
  const [first, second] = await db().room.findMany({ where, orderBy: { position: "asc" } })
  await db().room.update({ where: { id: first.id }, data: { floor: "2" } })
  const during = { from: new Date("2027-03-01"), to: new Date("2027-03-02") }
  await db().occupancy.create({
    data: {
      ...during,
      subjectKind: "ROOM",
      subjectId: second.id,
      cause: "CLOSURE",
      id: "closure",
      title: "维修",
      causeId: "closure",
      exclusive: true,
    },
  })
  expect(codeOf(await turnStep({ ...clerk, role: "DOOR" }, step))).toBe("no_such_step")
  accepted(await turnStep(organiser, step))
  expect((await db().room.findMany({ where, orderBy: { position: "asc" } })).map(({ name }) => name)).toEqual([
    "一厅",
    "二厅",
  ])
})
