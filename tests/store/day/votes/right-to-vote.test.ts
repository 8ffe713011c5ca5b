import { expect, test } from "vitest"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { atForm } from "@/tests/store/workflows/late-change/busy-session"
import { lateDesk, later } from "@/tests/store/workflows/late-change/desk"
import { published } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { tellEverybody, waitingLines } from "@/tests/support/untold"

freshDatabase()

test("somebody who loses or gains the right to vote hears of it when that is published, and nobody else does", async () => {
  const { session, idOf } = await lateDesk(async ({ opening, people }) => {
    await db().participation.update({ where: { id: people.赵四 }, data: { groupId: null } })
    // She attends in either category, so that nothing else changes for her.
    await db().meetingScope.create({
      data: { meetingId: opening, role: "ATTEND", kind: "PERSON", participationId: people.赵四 },
    })
  })
  const { eventId, organiser } = session
  const toRing = async () =>
    (await waitingLines(later(9))).map(({ name, words }) => [name, ...words.lines.map(({ text }) => text)])
  const become = async (category: string): Promise<string> => {
    const patch = { category }
    const { asked, agree } = await atForm(() =>
      editPlan(updateParticipant)(organiser, { eventId, id: idOf("赵四"), patch }),
    )
    await agree()
    return asked
  }
  await tellEverybody(later(1))
  expect(await become("OBSERVER")).not.toContain("不发送通知")
  expect(await toRing()).toEqual([])
  await published(session, later(2))
  expect(await toRing()).toEqual([["赵四", "您的参会身份已调整，在本次会议上不再有表决权。"]])
  await become("DEPUTY")
  await published(session, later(3))
  expect(await toRing()).toEqual([])
  await become("OBSERVER")
  await published(session, later(4))
  await tellEverybody(later(5))
  await become("DEPUTY")
  await published(session, later(6))
  expect(await toRing()).toEqual([["赵四", "您的参会身份已调整，在本次会议上有表决权。"]])
})
