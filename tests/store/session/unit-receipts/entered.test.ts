// @module-tag long
import { beforeEach, expect, test } from "vitest"
import { withdrawLeave } from "@/lib/core/leave/store/request"
import type { DelegateActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { plannedReplies, previewReplies } from "@/lib/session/unit-receipts/queries/import"
import { unitMembersOf } from "@/lib/session/unit-receipts/queries/units"
import { replyLine } from "@/lib/session/unit-receipts/schema"
import { setUnitAgent } from "@/lib/session/unit-receipts/store/agents"
import { importReplies } from "@/lib/session/unit-receipts/store/import"
import { takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase({ forEachTest: true })
let session: SmallSession
let eventId: string
let liaison: DelegateActor
beforeEach(async () => {
  session = await smallSession()
  eventId = session.eventId
  liaison = { kind: "delegate", eventId, participationId: session.people.周海燕, name: "周海燕" }
  const agent = { eventId, unit: "城关镇代表团", role: "liaison", participationId: liaison.participationId } as const
  accepted(await setUnitAgent(session.organiser, agent, NOW))
})

// 李龚's new number of nights shows that the rest of each file is taken.
let nights = 0
const fileOf = (answer) => ({
  name: "回执.csv",
  bytes: Buffer.from(`姓名,答复,住宿晚数\n王伟,${answer},\n李龚,出席,${++nights}`),
})
const preview = async (answer) => accepted(await previewReplies(liaison, eventId, fileOf(answer), "zh-CN"))
const confirm = async ({ lines }) => accepted(await takeReplies(liaison, { eventId, lines, isFile: true }, NOW))
const member = async (name) => (await unitMembersOf(eventId, db(), [session.people[name]]))[0]

const UPLOAD = {
  unit: async (answer) => confirm(await preview(answer)),
  async office(answer) {
    const input = { eventId, file: fileOf(answer), answers: {} }
    const { digest } = accepted(await plannedReplies(db(), session.organiser, input)).preview
    accepted(await importReplies(session.organiser, { ...input, digest }, NOW))
  },
}
const type = async (actor) => {
  const line = replyLine.parse({ participationId: session.people.王伟, answer: "ATTEND" })
  accepted(await takeReplies(actor, { eventId, lines: [line], isTyped: true }, NOW))
}
const MEANWHILE = {
  nothing: async () => {},
  async withdrawn() {
    const self = { kind: "delegate", eventId, participationId: session.people.王伟, name: "王伟" } as const
    accepted(await withdrawLeave(self, (await member("王伟")).presenceId, NOW))
  },
  "typed by the office": () => type(session.organiser),
  "typed by the unit": () => type(liaison),
}

test.each([
  ["unit", "withdrawn", "病假", "unanswered"],
  ["unit", "withdrawn", "出席", "attends"],
  ["unit", "typed by the office", "病假", "attends"],
  ["unit", "typed by the unit", "病假", "asksLeave"],
  ["unit", "nothing", "出席", "attends"],
  ["office", "withdrawn", "病假", "unanswered"],
  ["office", "withdrawn", "出席", "attends"],
  ["office", "typed by the office", "病假", "attends"],
  ["office", "typed by the unit", "病假", "attends"],
  ["office", "nothing", "出席", "attends"],
])(
  "the %s uploads leave; meanwhile %s; a file that says %s leaves it at %s",
  async (by, meanwhile, answer, standing) => {
    await UPLOAD[by]("病假")
    await MEANWHILE[meanwhile]()
    await UPLOAD[by](answer)
    expect([(await member("王伟")).standing, (await member("李龚")).reply.nights]).toEqual([standing, nights])
  },
)

test("the unit is told which reply stays, and confirming an older preview does not bring it back", async () => {
  const first = await preview("病假")
  await confirm(first)
  await MEANWHILE.withdrawn()
  expect((await preview("病假")).said).toContainEqual(expect.stringMatching(/第 2 行.*予以保留/))
  await confirm(first)
  expect((await member("王伟")).standing).toBe("unanswered")
})
