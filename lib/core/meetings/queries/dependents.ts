import { db, type Tx } from "@/lib/platform/db"

/** What depends on a meeting: meetings below it, assigned seats, tasks, notices, agenda items, its run sheet. */
export type MeetingDependents = {
  children: number
  seats: number
  tasks: number
  notices: number
  agenda: number
  sheets: number
}

/** Callers check permissions. */
export async function meetingDependents(meetingId: string, tx: Tx = db()): Promise<MeetingDependents> {
  const children = await tx.meeting.count({ where: { parentId: meetingId } })
  const seats = await tx.seatAssignment.count({ where: { plan: { meetingId } } })
  const tasks = await tx.task.count({ where: { meetingId } })
  const notices = await tx.notice.count({ where: { meetingId } })
  const agenda = await tx.agendaItem.count({ where: { meetingId } })
  return { children, seats, tasks, notices, agenda, sheets: await tx.runSheet.count({ where: { meetingId } }) }
}
