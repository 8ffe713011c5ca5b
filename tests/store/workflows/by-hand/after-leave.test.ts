// @module-tag long
import { afterEach, expect, it, vi } from "vitest"
import { withdrawLeave } from "@/lib/core/leave/store/request"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { makeChange } from "@/tests/support/late-change"
import { tellEverybody, waitingLines } from "@/tests/support/untold"
import { lateDesk, later } from "../late-change/desk"
import { accepted } from "../publishing/flow"

freshDatabase()
afterEach(() => void vi.restoreAllMocks())

/** What waits about the debate for a deputy who knew it at 14:30. A step is "leave", "return", or a time to which it moves. */
async function newsAfter(steps: readonly string[]): Promise<string[]> {
  const { session, asked, idOf } = await lateDesk()
  const { eventId, organiser, checker, debate: meetingId } = session
  const who = idOf("王伟")
  await tellEverybody(later(1))
  for (const [nth, step] of steps.entries()) {
    const now = later(10 * (nth + 1))
    vi.spyOn(clock, "now").mockReturnValue(now)
    if (step === "return") {
      const { id } = await db().presence.findFirstOrThrow({ where: { participationId: who, endedAt: null } })
      accepted(
        await editPlan(withdrawLeave)({ kind: "delegate", eventId, participationId: who, name: "王伟" }, id, now),
      )
      continue
    }
    const happened =
      step === "leave"
        ? { what: "leave", who, scope: "event", reason: "就医", approvedBy: "主任" }
        : { what: "time", meetingId, day: "2027-01-13", from: step }
    const { versionId } = accepted(await makeChange(organiser, asked(happened), now))
    accepted(await confirmUrgent(checker, versionId, now))
  }
  return (await waitingLines(clock.now()))
    .filter(({ participationId }) => participationId === who)
    .flatMap(({ words }) => words.lines.map(({ text }) => text))
    .filter((text) => text.includes("代表团审议"))
}

const restated = (time: string): string =>
  `代表团审议定于1月13日（周三）${time}在人民会堂第四会议室举行，请以本通知为准。`

it.each([
  [["leave", "15:00"], []],
  [["leave", "return", "15:00"], ["1月13日代表团审议由14:30推迟至15:00，地点不变。"]],
  [["leave", "15:00", "return", "16:00"], [restated("16:00")]],
  [["15:00", "leave", "return", "16:00"], [restated("16:00")]],
  [["leave", "15:00", "return", "14:30"], [restated("14:30")]],
])("a move during leave may have been read in the group, so no former time is named: %j", async (steps, expected) => {
  const texts = await newsAfter(steps)
  expect(texts.map((text) => text.replace(/late\d+/, ""))).toEqual(expected)
})
