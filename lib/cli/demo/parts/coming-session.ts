import { draftRunSheet } from "@/lib/day/run-sheet/store/edit"
import { db } from "@/lib/platform/db"
import { createTaskInput } from "@/lib/session/tasks/schema"
import { createTask } from "@/lib/session/tasks/store/plan"
import { callInput } from "@/lib/session/unit-receipts/schema"
import { recordCall } from "@/lib/session/unit-receipts/store/calls"
import { at, workingDayAfter } from "../days"
import { must } from "../must"
import { type DemoOffice, listedIn } from "../office"
import { draftPaper } from "../steps/official-paper"
import { shareOutDuty, writePlans } from "../steps/precautions"
import { approveLeave, enterReceipts } from "../steps/receipts"
import { finishDueTasks } from "../steps/tasks"

/** `owner`: the place among the staff. `due`: working days from today. */
const TASKS = [
  { title: "预订主会场和分团会场", standard: "取得书面确认", area: "venue", owner: 1, due: -3 },
  { title: "核实实有代表名单", standard: "调离、辞职、补选的逐人核实", area: "people", owner: 2, due: -1 },
  { title: "催收各代表团回执", standard: "未回复的逐人电话确认", area: "notice", owner: 1, due: 1 },
  { title: "落实住地和餐厅", standard: "核定房间数和餐标", area: "logistics", owner: 5, due: 6 },
]

/** The coming session in preparation: its paper waits for the signature, and a third of the deputies have answered. */
export async function comingSession(office: DemoOffice): Promise<void> {
  const { now, today, organiser, clerk } = office
  const { eventId } = office.session
  await draftPaper(office, eventId)

  const deputies = await listedIn(eventId, "DEPUTY")
  await enterReceipts(office, eventId, { attend: deputies.slice(0, 75), leave: deputies.slice(75, 76) }, now)
  await approveLeave(office, eventId, now)
  await enterReceipts(office, eventId, { attend: [], leave: deputies.slice(76, 78) }, now)
  const silent = await db().noticeRecipient.findFirstOrThrow({
    where: { participationId: must("deputy", deputies[78]).id },
  })
  must("call", await recordCall(clerk, callInput.parse({ eventId, recipientId: silent.id, result: "noAnswer" }), now))

  const staff = await listedIn(eventId, "STAFF")
  for (const { owner, due, ...words } of TASKS) {
    const dueAt = at(workingDayAfter(today, due), "17:00").toISOString()
    const task = {
      ...words,
      eventId,
      meetingId: null,
      ownerId: must("owner", staff[owner]).id,
      helperIds: [],
      priority: 2,
      dueAt,
    }
    must(words.title, await createTask(organiser, createTaskInput.parse(task)))
  }
  await finishDueTasks(office, eventId, now)

  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { eventId, code: "4" } })
  must("run sheet", await draftRunSheet(organiser, { eventId, meetingId, template: "opening", revision: null }))
  await shareOutDuty(office, eventId, now)
  await writePlans(office, eventId, now)
}
