// @module-tag long
import { expect, test } from "vitest"
import { noteLinksOpened } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { db } from "@/lib/platform/db"
import { applyMoves } from "@/lib/seating/store/move"
import { finishCardTasks } from "@/lib/session/tasks/store/auto-finish"
import { loadConcernedIds } from "@/lib/workflows/late-change/queries/concerned"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { progressOf } from "@/lib/workflows/late-change/queries/progress"
import { printChange } from "@/lib/workflows/late-change/store/papers"
import { returnVersion } from "@/lib/workflows/publishing/store/check"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { accepted } from "../publishing/flow"
import { lateDesk, later } from "./desk"

freshDatabase()

/** The chair of the opening is away. `instead`: who chairs it. */
async function chairAway(instead: string, cardTask = true) {
  const late = await lateDesk()
  const { eventId, organiser, opening } = late.session
  const happened = { what: "leave", who: late.idOf("李龚"), scope: "event", reason: "住院", approvedBy: "李秋实" }
  const made = accepted(
    await late.confirm(
      late.asked(happened, {
        answers: { ...late.chairedBy(instead), [`tasks:cards ${opening}`]: cardTask ? "yes" : "" },
      }),
    ),
  )
  const open = async () => {
    const found = await changesOf(organiser, eventId, made.changeId)
    const change = found?.changes[0]
    if (!found || !change) throw new Error("no change")
    return (await progressOf(found.event, change)).filter(({ done }) => !done)
  }
  return { ...late.session, idOf: late.idOf, changeId: made.changeId, versionId: made.versionId ?? "", open }
}

test("each line names who has to act, until the last one is done", async () => {
  const { eventId, organiser, checker, idOf, changeId, versionId, open } = await chairAway("张三")
  const print = async () =>
    accepted(await printChange(organiser, { eventId, changeId }, { now: later(7), locale: "zh-CN" }))
  const links = accepted(await linkTokensFor(organiser, eventId, ["李龚", "张三", "周海燕"].map(idOf)))
  const look = () =>
    noteLinksOpened(
      links.map(({ path }) => path.slice("/p/".length)),
      new Date(),
    )
  await look()
  await print()
  const rest = [{ step: "papers" }, { step: "answer", by: "周海燕" }]
  expect(await open()).toMatchObject([{ step: "toCheck", checkers: [checker.name] }, { step: "toPublish" }, ...rest])
  // By the server's clock, which also notes who opens their page.
  accepted(await confirmUrgent(checker, versionId, new Date()))
  expect(await open()).toMatchObject([{ step: "told", unseen: { count: 2 } }, ...rest])
  await look()
  await print()
  await db().task.updateMany({ where: { eventId }, data: { status: "DONE" } })
  expect(await open()).toEqual([])
})

test("a returned change says why, and a chair stays open until another is named", async () => {
  const { checker, opening, idOf, versionId, open } = await chairAway("", false)
  accepted(await returnVersion(checker, versionId, "未指定主持人", later(6)))
  const waiting = [
    { step: "returned", reason: "未指定主持人", by: checker.name },
    { step: "toPublish" },
    { step: "papers" },
  ]
  expect(await open()).toMatchObject([...waiting, { step: "answer", page: "schedule" }])
  await db().meetingScope.updateMany({
    where: { meetingId: opening, role: "CHAIR" },
    data: { participationId: idOf("张三") },
  })
  expect(await open()).toMatchObject(waiting)
})

test("the tasks to move cards end when a later change restores the seats", async () => {
  const { session, confirm, asked, idOf, seats } = await lateDesk()
  const { eventId, organiser } = session
  const statuses = async () => {
    await finishCardTasks(later(6))
    return (await db().task.findMany({ where: { eventId, oneOff: true } })).map(({ status }) => status)
  }
  const from = (await seats()).赵四
  accepted(
    await confirm(asked({ what: "leave", who: idOf("赵四"), scope: "event", reason: "住院", approvedBy: "李秋实" })),
  )
  expect(await statuses()).toEqual(["OPEN"])
  await db().presence.deleteMany({ where: { participationId: idOf("赵四") } })
  const { id: planId } = await db().seatingPlan.findUniqueOrThrow({ where: { meetingId: session.opening } })
  const moves = [{ participationId: idOf("赵四"), from: null, to: from, reason: null }]
  accepted(await applyMoves(organiser, { eventId, planId, moves }))
  expect(await statuses()).toEqual(["DONE"])
})

test.each([
  ["one after the other", true],
  ["together", false],
])("of two changes published %s, each names only its own people", async (_, isApart) => {
  const { session, confirm, asked, idOf, chairedBy } = await lateDesk()
  const { eventId, organiser, checker } = session
  const leave = (name: string) => ({
    what: "leave",
    who: idOf(name),
    scope: "event",
    reason: "住院",
    approvedBy: "李秋实",
  })
  const first = accepted(await confirm(asked(leave("李龚"), { answers: chairedBy("张三") })))
  if (isApart) accepted(await confirmUrgent(checker, first.versionId, later(5)))
  const second = accepted(await confirm(asked(leave("赵四"))))
  accepted(await confirmUrgent(checker, second.versionId, later(6)))
  const peopleOf = async (changeId: string) => {
    const { event, changes } = await changesOf(organiser, eventId, changeId)
    const ids = await loadConcernedIds(eventId, changes[0])
    const told = (await progressOf(event, changes[0])).find(({ step }) => step === "told")
    return { names: ["李龚", "张三", "赵四"].filter((name) => ids.has(idOf(name))), told }
  }
  expect(await peopleOf(first.changeId)).toMatchObject({ names: ["李龚", "张三"], told: { count: 2 } })
  expect(await peopleOf(second.changeId)).toMatchObject({ names: ["赵四"], told: { count: 1 } })
})
