import { z } from "zod"
import { flag, moment, perhaps } from "@/lib/kernel/tables/columns"

const instant = moment.schema.transform((text) => text && new Date(text).toISOString())
const someId = perhaps("").schema

/** What the owner of a task has been told. Each field is a column of the task. Instants are ISO texts in UTC. */
export const announcement = z.object({
  /** The owner to whom all other fields apply. */
  announcedToId: someId,
  /** The task's `assignedAt` then. A task that is given anew is announced anew. */
  announcedAssignedAt: instant,
  /** Null while the owner has heard of no deadline, as when somebody else finished the task first. */
  announcedAt: instant,
  announcedStartsAt: instant,
  announcedDueAt: instant,
  announcedCalledOff: flag.schema,
  /** The meeting as it was announced, or as it stood when the task was finished. */
  announcedMeetingId: someId,
  announcedMeetingStart: instant,
  announcedRoomId: someId,
  /** Instead of a meeting: the first day of the event. */
  announcedFirstDay: z.iso.date().nullable().default(null),
  dueSoonRemindedAt: instant,
  unacceptedRemindedAt: instant,
  overdueRemindedAt: instant,
  /** The leading official who has heard of a lapse. */
  escalatedToId: someId,
  unacceptedEscalatedAt: instant,
  overdueEscalatedAt: instant,
  /** Of a task that a move has reopened: the room in which it had been finished, and when. */
  formerRoomId: someId,
  formerDoneAt: instant,
  movedAfterFinishAt: instant,
})
export type Announcement = Readonly<z.output<typeof announcement>>

export const NOTHING_ANNOUNCED: Announcement = announcement.parse({})
export const ANNOUNCEMENT_COLUMNS = announcement.keyof().options
