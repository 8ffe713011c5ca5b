import { beforeEach, expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "../publishing/flow"
import { type LateDesk, lateDesk, saidBy } from "./desk"

freshDatabase()

let late: LateDesk
let session: LateDesk["session"]
beforeEach(async () => {
  late = await lateDesk()
  session = late.session
})

const leave = (name: string, more: object = {}) =>
  late.asked({ what: "leave", who: late.idOf(name), scope: "event", reason: "住院", approvedBy: "李秋实", ...more })

it("proposes nobody but a substitute for another's report", async () => {
  const report = { meetingId: session.opening, position: 0, title: "政府工作报告", speaker: "赵四" }
  const { id } = await db().agendaItem.create({ data: report })
  const represented = await late.desk(leave("赵四", { what: "substitute", name: "周正", post: "副县长" }))
  expect(saidBy(represented.lines, "meetings.roles")).toEqual([expect.stringMatching(/赵四改为周正$/)])
  const { lines } = await late.desk(leave("赵四"))
  expect(lines.answers.find(({ by }) => by === "meetings.roles")?.lines).toMatchObject([
    { tone: "open", choice: { value: "" } },
  ])
  accepted(await late.confirm(leave("赵四")))
  expect(await db().agendaItem.findUnique({ where: { id } })).toMatchObject({ speaker: "赵四" })
})
