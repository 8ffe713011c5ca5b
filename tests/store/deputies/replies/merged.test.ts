import { beforeAll, expect, test } from "vitest"
import { ownHandlings } from "@/lib/deputies/replies/queries/own"
import { waiting } from "@/lib/deputies/replies/queries/waiting"
import { asEntries } from "@/lib/deputies/replies/rules/merged"
import { replyVersion } from "@/lib/deputies/replies/rules/scan"
import type { HandlingActor, SignerActor } from "@/lib/deputies/replies/schema/handling"
import { decisionInput, replyScanInput, requestInput } from "@/lib/deputies/replies/schema/inputs"
import { printReply } from "@/lib/deputies/replies/store/papers"
import { carryPromise } from "@/lib/deputies/replies/store/promises"
import { askOfDesk, decideRequest, removeRequest } from "@/lib/deputies/replies/store/requests"
import { scanReply } from "@/lib/deputies/replies/store/scans"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { scannedPdf } from "@/lib/session/letters/queries/scans"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { deputy, handed, on, partOf, rated, reply, unitLink } from "./office"

freshDatabase()

const NOW = on("2026-03-11")
let desk: UserActor
let wang: SignerActor
let li: SignerActor

beforeAll(async () => {
  desk = await makeUser("desk", "ADMINISTRATOR")
  wang = await deputy(desk, "王伟", "13900000001")
  li = await deputy(desk, "李娜", "13900000002")
})

/** A unit with two merged items. */
async function mergedAt(name: string) {
  const [first] = await handed(desk, [wang], { name, part: "alone" })
  const [second] = await handed(desk, [li], { name, part: "alone" })
  const both = () => Promise.all([first, second].map(partOf))
  const [main, merged] = await both()
  await db().suggestion.update({ where: { id: merged.item.id }, data: { mergedIntoId: main.item.id } })
  return { first, second, both, unit: await unitLink(desk, name) }
}

async function ask(by: HandlingActor, assignmentId: string, kind: string) {
  const input = requestInput.parse({ assignmentId, rowId: newId(), kind, reason: "涉及面广" })
  for (const _ of ["sent", "sent again"]) accepted(await askOfDesk(by, input, NOW))
  return { assignmentId, rowId: input.rowId }
}

test("a request for more time is made, withdrawn, granted and removed once for merged items", async () => {
  const { first, second, both, unit } = await mergedAt("交通局")
  const standing = async () =>
    (await both()).map(({ dueOn, requests }) => [dueOn, ...requests.map((one) => one.decision)].join())
  const withdrawn = await ask(unit, first, "hard")
  expect(await standing()).toEqual(["2026-06-10,waiting", "2026-06-10,waiting"])
  const asked = {
    actor: desk,
    now: NOW,
    locale: "zh-CN",
    zone: "Asia/Shanghai",
    personId: null,
    events: new Map(),
  } as const
  expect((await waiting(asked)).map(({ sentence }) => sentence)).toEqual([expect.stringContaining("等 2 件")])
  accepted(await removeRequest(unit, withdrawn, NOW))
  expect(await standing()).toEqual(["2026-06-10", "2026-06-10"])
  const row = await ask(unit, second, "hard")
  accepted(await decideRequest(desk, decisionInput.parse({ ...row, granted: true }), NOW))
  expect(await standing()).toEqual(["2026-09-10,granted", "2026-09-10,granted"])
  accepted(await removeRequest(desk, row, NOW))
  expect(await standing()).toEqual(["2026-06-10", "2026-06-10"])
})

test("merged items are given back together, and reach the new unit in one message", async () => {
  const { first, both, unit } = await mergedAt("住建局")
  const { personId: liaisonId } = await deputy(desk, "周联", "13900000003")
  await db().unit.create({ data: { name: "水务局", liaisonId } })
  const row = await ask(unit, first, "giveBack")
  expect(asEntries(await ownHandlings(unit)).map(({ length }) => length)).toEqual([2])
  await db().outboxMessage.deleteMany()
  accepted(await decideRequest(desk, decisionInput.parse({ ...row, granted: true, unit: "水务局" }), NOW))
  expect((await both()).map(({ endedOn }) => endedOn)).toEqual(["2026-03-11", "2026-03-11"])
  const mails = (await db().outboxMessage.findMany()).map(({ payload }) => JSON.stringify(payload))
  expect(mails.filter((mail) => mail.includes("13900000003"))).toHaveLength(1)
  expect(asEntries(await ownHandlings(await unitLink(desk, "水务局"))).map(({ length }) => length)).toEqual([2])
})

test("one promise to merged items is carried once, and taken back once", async () => {
  const { first, both, unit } = await mergedAt("教育局")
  accepted(await reply(unit, first, "2026-04-01", { promise: "建校", promisedBy: "2026-10-30" }))
  const rowId = (await partOf(first)).replies[0].promise.id
  const carried = async (year: number) => {
    accepted(
      await carryPromise(
        desk,
        { assignmentId: first, rowId, year, dueOn: "2027-06-30", reason: "征地" },
        on("2026-12-20"),
      ),
    )
    return (await both()).map(({ replies: [{ promise }] }) => `${promise.carriedTo} ${promise.dueOn}`)
  }
  expect(await carried(2027)).toEqual(["2027 2027-06-30", "2027 2027-06-30"])
  expect(await carried(2026)).toEqual(["null 2026-10-30", "null 2026-10-30"])
})

test("one scan serves merged items, but spares an item's own scan and one that is rated", async () => {
  const { first, second, both, unit } = await mergedAt("民政局")
  const now = on("2026-04-01")
  accepted(await reply(unit, first, "2026-04-01"))
  const files: Buffer[] = []
  for (const { replies } of await both())
    files.push(Buffer.from(accepted(await printReply(desk, { reply: replies[0].id, format: "pdf" }, { now })).bytes))
  /** Attaches one of the files, or removes the scan. Returns which file each item has then. */
  const scan = async (assignmentId: string, nth: number | null, more: object = {}) => {
    const { id, version } = replyVersion((await partOf(assignmentId)).replies[0])
    const file = nth === null ? undefined : new File([new Uint8Array(files[nth])], "签章件.pdf")
    accepted(await scanReply(unit, replyScanInput.parse({ assignmentId, id, version, file, ...more }), now))
    const stored = await Promise.all((await both()).map(({ replies }) => scannedPdf(replyVersion(replies[0]))))
    return stored.map((bytes) => files.findIndex((one) => bytes?.equals(one)))
  }
  expect(await scan(first, 0)).toEqual([0, 0])
  expect(await scan(second, 1)).toEqual([1, 1])
  expect(await scan(first, null)).toEqual([-1, -1])
  expect(await scan(second, 1, { alone: "on" })).toEqual([-1, 1])
  expect(await scan(first, 0)).toEqual([0, 1])
  expect(await scan(first, 1)).toEqual([1, 1])
  accepted(await rated(li, second, "2026-04-01"))
  expect(await scan(first, null)).toEqual([-1, 1])
})
