// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { checkVersion } from "@/lib/workflows/publishing/store/check"
import { confirmUrgent, publishVersion } from "@/lib/workflows/publishing/store/publish"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { switchOn } from "@/tests/store/core/channels/sending"
import { freshDatabase } from "@/tests/support/database"
import { reviewChange } from "@/tests/support/late-change"
import { accepted, NOW } from "../publishing/flow"
import { atForm, busySession } from "./busy-session"
import { namesConcernedBy } from "./concerned"
import { lateDesk, later } from "./desk"

freshDatabase({ forEachTest: true })
beforeEach(() => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const undo = editPlan(undoChange)

test.each(["leave", "time"])(
  "the undo of a published change of %s first names all who hear of it at once, and the review the others",
  async (what) => {
    const busy = await busySession()
    const { eventId, organiser, checker, opening } = busy
    const leave = { what, who: busy.id, scope: "event", reason: "住院", approvedBy: "主任" }
    const input =
      what === "leave"
        ? busy.asked(leave, { answers: busy.chairedBy("张三") })
        : busy.asked({ what, meetingId: opening, day: "2027-01-13", from: "09:00" })
    const { changeId, versionId: first } = accepted(await busy.confirm(input))
    accepted(await confirmUrgent(checker, first, later(6)))
    const known = (await db().outboxMessage.findMany()).map(({ id }) => id)

    const { asked, agree } = await atForm(() => undo(organiser, { eventId, changeId }, later(7)))
    expect(await db().lateChange.count({ where: { undoneAt: null } })).toBe(1)
    expect((await agree()).needsReview).toBe(true)
    const namesIn = (line: RegExp) => new Set([...asked.matchAll(line)].flatMap(([, names]) => names.split(/[、和]/)))
    const sentTo = async () =>
      new Set(
        (await db().outboxMessage.findMany({ where: { id: { notIn: known } } })).map(({ payload }) => payload.name),
      )
    const atOnce = await sentTo()
    expect(namesIn(/系统将通知(.+)。/g)).toEqual(atOnce)

    const { messages } = accepted(await previewReview(organiser, previewInput.parse({ eventId }), later(7), "zh-CN"))
    const { versionId } = accepted(await reviewChange(organiser, { eventId, changeId }, later(7)))
    accepted(await confirmUrgent(checker, versionId, later(8)))
    const names = await namesConcernedBy({ id: versionId })
    expect(names.length).toBeGreaterThan(1)
    expect(messages.people, "drivers and task owners too").toBeGreaterThanOrEqual(names.length)
  },
)

test("the undo of a change that was never published asks, and names the person, but not the owner of its unannounced task", async () => {
  const busy = await busySession()
  const { eventId, organiser, people } = busy
  const leave = { what: "leave", who: people.王伟, scope: "event", reason: "住院", approvedBy: "主任" }
  const { changeId } = accepted(await busy.confirm(busy.asked(leave)))
  const { asked } = await atForm(() => undo(organiser, { eventId, changeId }, later(7)))
  expect(asked).toContain("恢复为变动前的状态")
  expect(asked.split("\n").at(-1)).toBe("请电话通知王伟。")
})

test("somebody whose joining is undone is told by the correction, and the user is not asked to tell them", async () => {
  const { session, asked, confirm } = await lateDesk()
  const { eventId, organiser } = session
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.org" })
  const publish = async ({ versionId }, now: Date) => {
    accepted(await checkVersion(session.checker, versionId, now))
    accepted(await publishVersion(organiser, versionId, now))
  }
  const joined = accepted(await confirm(asked({ what: "joins", name: "韩雪梅", category: "DEPUTY" })))
  const { changeId } = joined
  await publish(joined, later(5))
  await db().person.updateMany({ where: { name: "韩雪梅" }, data: { email: "han@example.org" } })
  const undoing = await atForm(() => editPlan(undoChange)(organiser, { eventId, changeId }, later(6)))
  expect(undoing.asked).not.toContain("另行告知")
  await undoing.agree()
  await publish(accepted(await reviewChange(organiser, { eventId, changeId }, later(7))), later(7))
  const where = { payload: { path: ["to"], equals: "han@example.org" } }
  expect(await db().outboxMessage.findMany({ where })).toMatchObject([{ kind: "change" }])
})
