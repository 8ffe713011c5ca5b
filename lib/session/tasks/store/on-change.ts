import type { OnChange, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { leadContextOf, openDeadlinesOf } from "@/lib/core/events/queries/deadlines"
import { movedDeadlines } from "@/lib/core/events/rules/lead-time"
import { listed } from "@/lib/kernel/listed"
import { accept } from "@/lib/kernel/outcome"
import { isCalledOff } from "../rules/task"
import { cardTasks } from "./card-tasks"
import { areaRoles, taskRoles } from "./task-roles"

const say = wordsOf("tasks")

/** Deadlines move with their meetings by themselves. This counts them, and keeps the ids of their owners, whom publishing tells. */
const deadlines: Responder = {
  title: () => say((t) => t("title")),
  async answer({ event, moved, before }, tx) {
    const context = await leadContextOf(event, tx)
    // The review asks after the move. The same deadlines would then move back.
    const meetings = context.meetings.map((meeting) => {
      const is = moved.find(({ id }) => id === meeting.id)
      const isWritten = is?.from === meeting.from && is.to === meeting.to && is.cancelled === meeting.cancelled
      return (isWritten ? before.meetings.find(({ id }) => id === meeting.id) : is) ?? meeting
    })
    const meetingOf = new Map(meetings.map((meeting) => [meeting.id, meeting]))
    const moving = movedDeadlines(await openDeadlinesOf(event.id, tx), context.meetings, {
      ...context,
      meetings,
    }).filter(({ meetingId }) => !isCalledOff({ status: "OPEN" }, meetingOf.get(meetingId ?? "")))
    // An owner need not be an attendee.
    const owners = await tx.participation.findMany({
      where: { id: { in: moving.flatMap(({ ownerId }) => ownerId ?? []) } },
      select: { id: true, person: { select: { name: true } } },
      orderBy: [{ listNumber: "asc" }, { id: "asc" }],
    })
    const ids = owners.map(({ id }) => id)
    const names = owners.map(({ person }) => person.name)
    const words = say((t, locale) =>
      t("onChange.deadlines.line", { count: moving.length, owners: ids.length, names: listed(names, locale) }),
    )
    return {
      lines: moving.length > 0 ? [{ key: "deadlines", words }] : [],
      apply: async () => accept(ids),
    }
  },
  undo: async () => accept({ lines: [] }),
}

/** The cards come first, so that they are taken back last: their task for the way back goes to whoever has them again. */
export const onChange = { cards: cardTasks, roles: taskRoles, deadlines, areas: areaRoles } satisfies OnChange
