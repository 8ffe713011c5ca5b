import { expect, test } from "vitest"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { seenSchedule, takeSchedule } from "@/tests/support/imports/schedule"
import { expectWayBack } from "@/tests/support/row-steps"
import { event } from "./stage"

freshDatabase()

async function stage() {
  const { eventId, actor } = await event()
  const file = (cell: string, heading = "议程") => ({
    name: "日程.csv",
    bytes: Buffer.from(`日期,时间,会议名称,${heading}\n1月12日,9:00-10:00,预备会议,"${cell}"`),
  })
  const take = (cell: string, heading?: string) => takeSchedule(actor, eventId, file(cell, heading))
  const state = async () => (await meetingPlansOf(eventId)).map(({ agenda, note }) => ({ agenda, note }))
  const titles = async () => (await state())[0].agenda.map(({ title }) => title)
  const seen = (cell: string) => seenSchedule(actor, eventId, file(cell))
  return { eventId, actor, take, state, titles, seen }
}

test("a column 议程 is split into items at numbers, line breaks and semicolons", async () => {
  const { take, titles, seen } = await stage()
  for (const [cell, items] of [
    ["通过议程；选举主席团和秘书长。", ["通过议程", "选举主席团和秘书长"]],
    ["一、听取报告\r\n二、审查计划、预算", ["听取报告", "审查计划、预算"]],
    ["1.2026年决算 2.追加 1.5亿元预算", ["2026年决算", "追加 1.5亿元预算"]],
    ["1、审议报告（书面；不宣读）2、表决", ["审议报告（书面；不宣读）", "表决"]],
    ["无", []],
  ] as const) {
    accepted(await take(cell))
    expect(await titles()).toEqual(items)
    expect((await seen(cell)).counts).toMatchObject({ unchanged: 1, update: 0 })
  }
  expect((await seen("长".repeat(301))).counts).toMatchObject({ error: 1 })
})

test("an agenda is taken back, and spares what was entered by hand", async () => {
  const { eventId, actor, take, state, titles, seen } = await stage()
  await expectWayBack(actor, [() => take("甲；乙", "备注"), () => take("甲；乙"), () => take("乙；丙")], state)
  accepted(await take("甲；乙"))
  const ofEvent = { meeting: { eventId } }
  await db().agendaItem.updateMany({ where: { ...ofEvent, title: "乙" }, data: { speaker: "王伟", minutes: 20 } })
  accepted(await take("乙；丁"))
  expect((await state())[0].agenda).toEqual([
    { title: "乙", speaker: "王伟", minutes: 20, reporterIds: [expect.any(String)] },
    { title: "丁", speaker: "", minutes: null },
  ])
  accepted(await take("请着正装", "备注"))
  expect(await titles()).toEqual(["乙", "丁"])
  await db().agendaItem.updateMany({ where: { ...ofEvent, title: "丁" }, data: { title: "戊" } })
  expect((await seen("乙；丁")).questions).toHaveLength(1)
})
