import { beforeAll, expect, test } from "vitest"
import { GET as partPage } from "@/app/s/[token]/handling/[assignmentId]/route"
import { rows as personRows } from "@/lib/deputies/replies/queries/person-lines"
import { waiting } from "@/lib/deputies/replies/queries/waiting"
import { yearFigures } from "@/lib/deputies/replies/rules/figures"
import { promiseFacts } from "@/lib/deputies/replies/rules/shown"
import { stateOf } from "@/lib/deputies/replies/rules/state"
import type { SignerActor } from "@/lib/deputies/replies/schema/handling"
import { reportInput } from "@/lib/deputies/replies/schema/inputs"
import { closePart } from "@/lib/deputies/replies/store/close"
import { carryPromise, reportOnPromise } from "@/lib/deputies/replies/store/promises"
import { removeReply } from "@/lib/deputies/replies/store/replies"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { deputy, handed, on, partOf, rated, reply, unitLink } from "./office"

freshDatabase()

const words = { t: wordsFor("zh-CN", "replies"), locale: "zh-CN", classes: "ABC" } as const
const LATER = { replyClass: "B", promise: "后年修路", promisedBy: "2028-06-30" }
const SOONER = { replyClass: "B", promise: "今年修路", promisedBy: "2026-09-30" }
const REJECTION = { result: "dissatisfied", reason: "太晚" }
let desk: UserActor
let wang: SignerActor

beforeAll(async () => {
  desk = await makeUser("desk", "ADMINISTRATOR")
  wang = await deputy(desk, "王伟", "13900000001")
})

const handedTo = async (name: string): Promise<string> => (await handed(desk, [wang], { name, part: "alone" }))[0]
const promiseOf = async (id: string, round: number) => (await partOf(id)).replies[round - 1].promise
const followedOf = async (id: string, round: number) =>
  db().followUpItem.findUniqueOrThrow({ where: { id: (await promiseOf(id, round)).followUpId } })
const counted = async (...ids: string[]) => yearFigures(await Promise.all(ids.map(partOf)), 2026, "2026-12-01").promises

async function report(assignmentId: string, round: number, day: string, progress = "kept") {
  const promiseId = (await promiseOf(assignmentId, round)).id
  const input = reportInput.parse({ assignmentId, promiseId, rowId: newId(), progress, text: "已施工" })
  return { rowId: input.rowId, outcome: await reportOnPromise(desk, input, on(day)) }
}

async function rejectedAt(unit: string): Promise<string> {
  const id = await handedTo(unit)
  accepted(await reply(desk, id, "2026-04-01", LATER))
  accepted(await rated(wang, id, "2026-04-02", REJECTION))
  return id
}

test("a second reply replaces the open promise, which is then neither counted, chased, carried nor waited for", async () => {
  const assignmentId = await rejectedAt("交通局")
  accepted((await report(assignmentId, 1, "2026-04-03", "underWay")).outcome)
  accepted(await reply(await unitLink(desk, "交通局"), assignmentId, "2026-04-10", SOONER))
  const first = await promiseOf(assignmentId, 1)
  expect((await followedOf(assignmentId, 1)).state).toBe("withdrawn")
  expect(promiseFacts(first, "2029-01-01", words).join()).toContain("已由再次答复取代")
  expect(codeOf((await report(assignmentId, 1, "2026-04-11")).outcome)).toBe("reply_changed")
  expect(codeOf(await rated(wang, assignmentId, "2026-04-11", { rowId: first.reports[0].id }))).toBe("reply_changed")
  const carry = { assignmentId, rowId: first.id, year: 2027, dueOn: "2028-12-31", reason: "征地" }
  expect(codeOf(await carryPromise(desk, carry, on("2026-04-11")))).toBe("reply_changed")
  accepted(await rated(wang, assignmentId, "2026-04-11"))
  const { rowId } = await report(assignmentId, 2, "2026-09-01")
  accepted(await rated(wang, assignmentId, "2026-09-02", { rowId }))
  expect(await counted(assignmentId)).toMatchObject({ all: 1, kept: 1, open: 0 })
  const now = on("2028-11-01")
  const lines = await waiting({
    actor: desk,
    now,
    locale: "zh-CN",
    zone: "Asia/Shanghai",
    personId: null,
    events: new Map(),
  })
  expect(lines.map(({ code }) => code)).toEqual(["replies_toClose"])
  const onPhone = await db().$queryRaw`SELECT line.* FROM (SELECT ${wang.personId}::text AS "personId") place,
    (SELECT '' AS id, 'Asia/Shanghai' AS zone) e, LATERAL (${personRows(now)}) line`
  expect(onPhone).toEqual([])
  // Stored data may still have the follow-up item of a replaced promise at work.
  await db().followUpStep.deleteMany({ where: { itemId: first.followUpId, kind: "withdraw" } })
  await db().followUpItem.update({ where: { id: first.followUpId }, data: { state: "accepted", endedOn: null } })
  accepted(await closePart(desk, { assignmentId, unrated: "" }, on("2026-09-03")))
  expect([stateOf(await partOf(assignmentId)), (await followedOf(assignmentId, 1)).state]).toEqual([
    "done",
    "withdrawn",
  ])
})

test("the form for the second reply starts with the open promise, and removing that reply brings the promise back", async () => {
  const assignmentId = await rejectedAt("水利局")
  await unitLink(desk, "水利局")
  const [{ path }] = await standingLinksFor(desk, { unit: "水利局" })
  const page = async () => {
    const params = Promise.resolve({ token: path.slice(3), assignmentId })
    return (await partPage(new Request(`http://localhost${path}/handling/${assignmentId}`), { params })).text()
  }
  const form = await page()
  for (const text of ["本次答复将取代", "后年修路</textarea>", 'value="2028-06-30"']) expect(form).toContain(text)
  const rowId = newId()
  accepted(await reply(desk, assignmentId, "2026-04-10", { replyId: rowId }))
  expect(await counted(assignmentId)).toMatchObject({ all: 0 })
  expect(await page()).not.toContain("报告落实情况")
  accepted(await removeReply(desk, { assignmentId, rowId }, on("2026-04-11")))
  expect(await counted(assignmentId)).toMatchObject({ all: 1, open: 1 })
  expect(await followedOf(assignmentId, 1)).toMatchObject({ state: "accepted", due: "2028-06-30" })
})

test("a promise that was kept before the second reply stays, also when the deputy then disputes it", async () => {
  const id = await rejectedAt("民政局")
  const { rowId } = await report(id, 1, "2026-04-05")
  accepted(await reply(desk, id, "2026-04-10", SOONER))
  expect(await counted(id)).toMatchObject({ all: 2, kept: 1 })
  accepted(await rated(wang, id, "2026-04-12", { ...REJECTION, rowId }))
  expect(await counted(id)).toMatchObject({ all: 2, open: 2 })
  expect((await followedOf(id, 1)).state).toBe("accepted")
})

test("of merged items, the deputy who accepted the first reply keeps its promise", async () => {
  const [first, second] = [await handedTo("教育局"), await handedTo("教育局")]
  const [main, merged] = [(await partOf(first)).item, (await partOf(second)).item]
  await db().suggestion.update({ where: { id: merged.id }, data: { mergedIntoId: main.id } })
  accepted(await reply(desk, first, "2026-04-01", LATER))
  accepted(await rated(wang, first, "2026-04-02", REJECTION))
  accepted(await rated(wang, second, "2026-04-02"))
  accepted(await reply(desk, first, "2026-04-10", SOONER))
  expect([(await followedOf(first, 1)).state, (await followedOf(second, 1)).state]).toEqual(["withdrawn", "accepted"])
  accepted((await report(second, 1, "2026-05-01")).outcome)
  expect((await promiseOf(first, 1)).reports).toEqual([])
  expect(await counted(first, second)).toMatchObject({ all: 2, kept: 1, open: 1 })
})
