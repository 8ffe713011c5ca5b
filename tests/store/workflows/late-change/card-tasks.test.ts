// @module-tag long
import { expect, test } from "vitest"
import { GET } from "@/app/p/[link]/tasks/route"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { recordReturn } from "@/lib/core/leave/store/periods"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { NO_LINKS } from "@/lib/kernel/link-address"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { loadCardLists } from "@/lib/session/tasks/queries/card-list"
import { loadCardTaskHistory } from "@/lib/session/tasks/queries/card-moves"
import { taskPaperInput } from "@/lib/session/tasks/schema"
import { finishCardTasks } from "@/lib/session/tasks/store/auto-finish"
import { printDocumentWithTasks } from "@/lib/session/tasks/store/card-papers"
import { printTasks } from "@/lib/session/tasks/store/papers"
import { acceptTask } from "@/lib/session/tasks/store/work"
import { loadUntoldOwners } from "@/lib/workflows/by-hand/queries/list"
import { tickInput } from "@/lib/workflows/by-hand/schema"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { textInFile } from "@/tests/support/readers/file-text"
import { remindOfTasks } from "@/tests/support/reminders"
import { accepted, published } from "../publishing/flow"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })

async function cardDesk(email = "cards@example.org") {
  const { session, confirm, asked, idOf } = await lateDesk()
  const { eventId, organiser, checker, people } = session
  let minute = 6
  const publish = async (versionId: string | null) =>
    versionId && accepted(await confirmUrgent(checker, versionId, later(minute)))
  await db().person.updateMany({ where: { name: "周海燕" }, data: { email } })
  const tasks = () => db().task.findMany({ where: { eventId, oneOff: true } })
  return {
    tasks,
    publish,
    /** What waits to be told to the owner by hand. */
    untold: async () =>
      (await loadUntoldOwners(organiser, later(6), eventId))
        .flatMap(({ news }) => news?.lines.map(({ text }) => text))
        .join("\n"),
    async tell(): Promise<void> {
      const [{ round, participationId }] = await loadUntoldOwners(organiser, later(6), eventId)
      accepted(await tickLines(organiser, tickInput.parse({ round, participationId, how: "direct" }), later(6)))
    },
    async comeBack(name: string): Promise<void> {
      const where = { participationId: idOf(name), decision: "APPROVED", endedAt: null } as const
      const { id } = await db().presence.findFirstOrThrow({ where })
      accepted(await editPlan(recordReturn)(organiser, { eventId, id }, later(6)))
      await published(session)
    },
    /** Publishes the opening in another hall, whose seats have the same ids. */
    async changeHall(): Promise<void> {
      const { hall } = await db().seatingPlan.findUniqueOrThrow({
        where: { id: session.planId },
        select: { hall: { select: { description: true, room: true } } },
      })
      const { venueId, layouts } = hall.room
      const { id: roomId } = await db().room.create({ data: { venueId, name: "影剧院", layouts: layouts ?? [] } })
      const data = { roomId, name: "影剧院", description: hall.description ?? {} }
      const { id: hallId } = await db().hall.create({ data })
      await db().meeting.update({ where: { id: session.opening }, data: { roomId } })
      await db().seatingPlan.update({ where: { id: session.planId }, data: { hallId } })
      await published(session)
    },
    async print(kind: string): Promise<string> {
      const asked = documentInput.parse({ kind, meeting: session.opening })
      const { bytes } = accepted(
        await printDocumentWithTasks(organiser, eventId, asked, { now: later(5), locale: "zh-CN" }),
      )
      return (await textInFile(Buffer.from(bytes))).replace(/\s/g, "")
    },
    async notebook(): Promise<string> {
      const asked = taskPaperInput.parse({ eventId, paper: "notebook" })
      const { bytes } = accepted(await printTasks(organiser, asked, { now: later(6), locale: "zh-CN" }))
      return (await textInFile(Buffer.from(bytes))).replace(/\s/g, "")
    },
    submit: async (name: string) =>
      accepted(
        await confirm(asked({ what: "leave", who: idOf(name), scope: "event", reason: "住院", approvedBy: "李秋实" })),
      ),
    async leave(name: string): Promise<string> {
      const happened = { what: "leave", who: idOf(name), scope: "event", reason: "住院", approvedBy: "李秋实" }
      const { changeId, versionId } = accepted(await confirm(asked(happened)))
      await publish(versionId)
      return changeId
    },
    undo: async (changeId: string) =>
      publish(accepted(await undoAndReview(organiser, { eventId, changeId }, later(minute))).versionId),
    /** The moves of each task. */
    moves: async () =>
      (await loadCardTaskHistory(eventId, db())).map(({ moves }) =>
        moves.map(
          ({ card, from, to }) => `${Object.keys(people).find((name) => card.endsWith(idOf(name)))} ${from} ${to}`,
        ),
      ),
    async accept(): Promise<void> {
      const [{ id: taskId }] = await tasks()
      accepted(await acceptTask(organiser, { eventId, taskId }, later(6)))
      await db().outboxMessage.updateMany({ data: { sentAt: later(6) } })
      minute += 1
    },
    unpublished: async () =>
      [...(await loadCardLists(eventId, await tasks())).values()]
        .flatMap(({ parts }) => parts.flatMap(({ meetings }) => meetings.flatMap(({ steps }) => steps)))
        .filter(({ isUnpublished }) => isUnpublished)
        .map(({ name }) => name),
    async pageLines(): Promise<string[]> {
      const [{ ownerId = null } = {}] = await tasks()
      const [{ path = "" } = {}] = accepted(await linkTokensFor(THE_PROGRAM, eventId, [ownerId ?? ""]))
      const params = Promise.resolve({ link: path.slice("/p/".length) })
      const page = await (await GET(new Request(`http://localhost${path}/tasks`), { params })).text()
      return [...page.matchAll(/<(?:li|p class="[^"]{0,20}font-(?:medium|bold)[^"]{0,20}")>([^<]{1,99})</g)].map(
        ([, line]) => line,
      )
    },
    mailsToOwner: async () => {
      const mails = await db().outboxMessage.findMany({ where: { payload: { path: ["to"], equals: email } } })
      return JSON.stringify(mails.map(({ payload }) => payload))
    },
  }
}

test("a further change updates the open task, whose owner is told and has to confirm again", async () => {
  const { leave, tasks, moves, mailsToOwner } = await cardDesk()
  await leave("赵四")
  const [{ id }] = await tasks()
  await db().task.update({ where: { id }, data: { status: "ACCEPTED", acceptedAt: later(5) } })
  await db().outboxMessage.updateMany({ data: { sentAt: later(5) } })
  await leave("张三")
  const title = "调整桌牌：座次变动（1 场会议，2 张）"
  expect(await tasks()).toMatchObject([{ id, title, status: "OPEN", acceptedAt: null }])
  expect(await moves()).toEqual([["赵四 0/1/2 null", "张三 0/0/2 null"]])
  const mails = await mailsToOwner()
  expect(mails).toMatch(/新交办 · 调整桌牌：赵四变动[^"]{0,200} · 赵四：从2排3座撤下/)
  expect(mails).toContain(`任务有变 · ${title}`)
  expect(mails).toContain("原有调整：赵四：从2排3座撤下 · 新增调整（做完原有调整后再做）：张三：从1排3座撤下")
})

test("an accepted task keeps its moves, and lists the net of later changes after them", async () => {
  const { leave, undo, accept, tasks, pageLines } = await cardDesk()
  const first = await leave("赵四")
  await accept()
  await undo(await leave("张三"))
  await undo(first)
  await finishCardTasks(later(7))
  expect(await tasks()).toMatchObject([{ status: "OPEN" }])
  expect((await pageLines()).filter((line) => !line.includes("全体会议"))).toEqual([
    "原有调整",
    "赵四：从2排3座撤下",
    "新增调整（做完原有调整后再做）",
    "赵四：将撤下的桌牌放回2排3座",
  ])
})

test.each([
  [0, "张三 0/0/2 null"],
  [1, "赵四 0/1/2 null"],
])("the undo of change %i leaves the move %s, and that of the other ends the task", async (first, left) => {
  const { leave, undo, tasks, moves } = await cardDesk()
  const changes = [await leave("赵四"), await leave("张三")]
  await undo(changes[first])
  expect(await moves()).toEqual([[left]])
  await undo(changes[1 - first])
  expect(await tasks()).toEqual([])
})

test("the way back of cards that were moved joins the task that is open", async () => {
  const { leave, undo, moves } = await cardDesk()
  const first = await leave("赵四")
  await db().task.updateMany({ where: { oneOff: true }, data: { status: "DONE" } })
  await leave("张三")
  await undo(first)
  expect(await moves()).toEqual([["赵四 0/1/2 null"], ["张三 0/0/2 null", "赵四 null 0/1/2"]])
})

test("the owner's page says which card goes where, under the meeting with its time and room", async () => {
  const { leave, pageLines } = await cardDesk()
  await leave("赵四")
  expect(await pageLines()).toEqual([
    expect.stringMatching(/^第一次全体会议 · 1月13日 周三 08:30 · .*大礼堂$/),
    "赵四：从2排3座撤下",
  ])
})

test("a move is marked until its change is published", async () => {
  const { leave, submit, publish, unpublished } = await cardDesk()
  await leave("赵四")
  const { versionId } = await submit("张三")
  expect(await unpublished()).toEqual(["张三"])
  await publish(versionId)
  expect(await unpublished()).toEqual([])
})

test("after a return, an owner who was told by hand is asked to put the card back", async () => {
  const { leave, tell, comeBack, untold } = await cardDesk("")
  await leave("赵四")
  await tell()
  await comeBack("赵四")
  expect(await untold()).toContain("赵四：将撤下的桌牌放回2排3座")
})

test("a list that was mailed is not cancelled out by an undo", async () => {
  const { leave, undo, moves } = await cardDesk()
  const changeId = await leave("赵四")
  await db().outboxMessage.updateMany({ data: { sentAt: later(6) } })
  await undo(changeId)
  expect(await moves()).toEqual([["赵四 0/1/2 null", "赵四 null 0/1/2"]])
})

test("messages and the notebook name only published moves", async () => {
  const { submit, publish, untold, tell, notebook } = await cardDesk("")
  const first = await submit("赵四")
  await remindOfTasks(later(6))
  expect(await untold()).not.toContain("调整桌牌")
  await publish(first.versionId)
  expect(await untold()).toContain("赵四：从2排3座撤下")
  await tell()
  const second = await submit("张三")
  await remindOfTasks(later(6))
  expect(await untold()).toBe("")
  const paper = await notebook()
  expect(paper).toContain("赵四：从2排3座撤下")
  expect(paper).not.toContain("张三")
  await publish(second.versionId)
  expect(await untold()).toMatch(/任务有变.*张三：从1排3座撤下/)
})

test("a list that was printed in the notebook is not cancelled out by an undo", async () => {
  const { leave, undo, notebook, moves } = await cardDesk("")
  const changeId = await leave("赵四")
  await notebook()
  await undo(changeId)
  expect(await moves()).toEqual([["赵四 0/1/2 null", "赵四 null 0/1/2"]])
})

test.each([
  [NO_LINKS, false],
  ["https://huiwu.example.org", true],
])(
  "with the link address %s, an owner who is told by hand still has to accept: %s",
  async (linkAddress, needsAccepting) => {
    const { leave, tell, tasks } = await cardDesk("")
    const settings = { linkAddress }
    await db().officeSettings.upsert({
      where: { id: "office" },
      create: { id: "office", settings },
      update: { settings },
    })
    await leave("赵四")
    await tell()
    expect(await tasks()).toMatchObject([{ needsAccepting }])
  },
)

test("a card that a finished task took away is put back, and not made anew", async () => {
  const { leave, comeBack, tasks, untold } = await cardDesk("")
  await leave("赵四")
  await db().task.updateMany({ where: { id: (await tasks())[0].id }, data: { status: "DONE" } })
  await comeBack("赵四")
  expect(await untold()).toContain("赵四：将撤下的桌牌放回")
})

test("a new hall ends the earlier moves, and single cards are named again once all are laid there", async () => {
  const { leave, tell, changeHall, comeBack, tasks, pageLines, untold } = await cardDesk("")
  const listSteps = async () => (await pageLines()).filter((line) => !line.includes("全体会议"))
  const layAll = "会场已改为影剧院：按最新座次图重新摆放全部桌牌"
  await leave("赵四")
  await tell()
  await changeHall()
  expect(await listSteps()).toEqual([layAll])
  await tell()
  await comeBack("赵四")
  await finishCardTasks(later(7))
  expect(await listSteps()).toEqual([layAll])
  expect(await untold()).toContain(layAll)
  expect(await tasks()).toMatchObject([{ title: "调整桌牌：更换会场（1 场会议）", status: "OPEN" }])
  await db().task.updateMany({ where: { oneOff: true }, data: { status: "DONE" } })
  await leave("张三")
  expect(await untold()).toContain("张三：从1排3座撤下")
})

test("the printed list of changes has the task's steps, also when the seats are again as printed", async () => {
  const { print, leave, tell, comeBack, changeHall } = await cardDesk("")
  await print("name-cards")
  await leave("赵四")
  await tell()
  await comeBack("赵四")
  expect(await print("card-changes")).toMatch(/赵四原有调整：撤下桌牌.*赵四新增调整.*放回摆放1张，撤下0张/)
  await changeHall()
  const inNewHall = await print("card-changes")
  expect(inNewHall).toContain("会场已改为影剧院")
  expect(inNewHall).not.toContain("赵四")
})
