import { z } from "zod"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { EventHead } from "@/lib/core/events/schema"
import { toMinutes } from "@/lib/kernel/interval"
import type { Sentence, SentenceValue } from "@/lib/kernel/sentence"
import { instantOf } from "@/lib/kernel/zoned"
import type { Difference } from "@/lib/session/itineraries/rules/arrangements"
import { finishedOccasion, isAnnounced, type TaskState } from "./announced"
import { compareOccasions, firstDayOf, parseOccasion } from "./occasion"
import { remindersOf, type TaskReminder } from "./reminders"

type TaskEvent = Pick<EventHead, "zone">

/** Stands in the place of the deadline of a task that is called off. */
const OFF = "off"
const presentDeadline = ({ calledOff, dueAt }: TaskState): string => (calledOff ? OFF : `${dueAt}`)

const texts = z.object({ list: z.array(z.string()) }).default({ list: [] })

/** What is stored as heard of a task. `deadline`: "" for somebody who does not count on having it. Only add to it, with defaults. */
const heardValues = z.object({
  task: z.string().default(""),
  deadline: z.string().default(""),
  startsAt: z.string().default(""),
  occasion: z.string().default(""),
  room: z.string().default(""),
  cardsKey: z.string().default(""),
  role: z.string().default("owner"),
  team: z.string().default(""),
  /** The times of the reminders that had gone out. */
  reminders: texts,
  formerRoomId: z.string().default(""),
})
type HeardTask = z.output<typeof heardValues>

/** Changes with the owner and with the helpers. */
const teamKey = ({ ownerId, helperIds }: TaskState): string => [ownerId, ...helperIds.toSorted()].join(" ")

/** What somebody knew of a task, before it became `next`. An owner who has accepted it always hears of its end. */
export function heardOfTask(task: TaskState, next: TaskState | undefined, readerId: string): Arrangement {
  const { marks } = task
  const isFinished = task.status === "DONE"
  const isOwner = task.ownerId === readerId
  const ends = next?.ownerId !== readerId || next.calledOff
  const ifUnsent = isOwner && ends && isAnnounced(task) ? `${task.dueAt}` : ""
  const reminders = isOwner
    ? [marks.dueSoonRemindedAt, marks.unacceptedRemindedAt, marks.overdueRemindedAt]
    : [marks.unacceptedEscalatedAt, marks.overdueEscalatedAt]
  const values = {
    task: task.label,
    deadline: marks.sentAt && isDoneBy(task, readerId) ? presentDeadline(task) : ifUnsent,
    startsAt: task.startsAt ?? "",
    role: isOwner ? "owner" : "helper",
    team: teamKey(task),
    occasion: isFinished ? finishedOccasion(task) : marks.sentAt ? task.occasion : "",
    room: isFinished ? task.doneForRoom : task.room,
    ...(task.cardsKey && { cardsKey: task.cardsKey }),
    reminders: { list: reminders.filter((at) => at !== null) },
    formerRoomId: marks.formerRoomId ?? "",
  }
  return { key: task.id, at: 0, sentence: { key: "mail.task", values } }
}

const storedHeard = z.object({ sentence: z.object({ values: heardValues }) })

/** True if another deadline was announced to the owner before. `heard`: the stored results of `heardOfTask`. */
export function hasNewDeadline(task: TaskState, heard: readonly unknown[]): boolean {
  const earlier = heard.map((value) => storedHeard.safeParse(value).data?.sentence.values.deadline ?? "")
  return earlier.some((deadline) => !["", OFF, `${task.dueAt}`].includes(deadline))
}

/** Helpers have nothing to do until the task has an owner. */
const isDoneBy = ({ ownerId, helperIds }: TaskState, id: string): boolean =>
  ownerId === id || (ownerId !== null && helperIds.includes(id))

function isRaisedSince(heard: HeardTask, task: TaskState, { column }: TaskReminder): boolean {
  const at = task.marks[column]
  return at !== null && !heard.reminders.list.includes(at)
}

const isReopenedSince = (heard: HeardTask, { marks: { formerRoomId } }: TaskState): boolean =>
  formerRoomId !== null && formerRoomId !== heard.formerRoomId

/** Somebody may have finished a task whose first message is still waiting, and so have heard of no occasion. */
function changeSinceFinish({ occasion }: HeardTask, own: TaskState | undefined, { zone }: TaskEvent): string[] {
  if (!own?.followsMeeting) return []
  const hasMoved = occasion === "" ? own.marks.movedAfterFinishAt : compareOccasions(occasion, own.occasion, zone)
  return hasMoved ? ["meetingMoved", "finished"] : []
}

function changeSince(heard: HeardTask, own: TaskState | undefined, isOwner: boolean, now: Date): string[] {
  const { deadline, occasion, role } = heard
  const countsOnIt = deadline !== "" && deadline !== OFF
  if (!own || own.calledOff) return countsOnIt ? [own ? "calledOff" : "lost"] : []
  if (isReopenedSince(heard, own)) return ["redo"]
  if (deadline === OFF) return ["restored"]
  if (!countsOnIt || isOwner !== (role === "owner")) return [isOwner ? "given" : "helping"]
  if (heard.cardsKey && own.cardsKey && heard.cardsKey !== own.cardsKey) return ["changed"]
  const reasons = deadline === presentDeadline(own) && heard.startsAt === (own.startsAt ?? "") ? [] : ["moved"]
  const hasMoved = occasion !== own.occasion && occasion.split(" ")[0] === own.occasion.split(" ")[0]
  if (!hasMoved) return reasons
  if (firstDayOf(occasion)) return ["eventMoved", ...reasons]
  // A notice that has gone out is open work only while its deadline lies ahead.
  return own.isNoticeOut && !(own.dueAt && new Date(own.dueAt) > now) ? [] : ["meetingMoved"]
}

const isFirstMessage = ([reason]: readonly string[]): boolean => reason === "given" || reason === "helping"

/** Adds the news of another owner or other helpers, for somebody who stays on the task. */
function withTeamChange(reasons: string[], { team }: HeardTask, own: TaskState | undefined): string[] {
  const hasNewTeam = own && !own.calledOff && team !== "" && team !== teamKey(own)
  return hasNewTeam && !isFirstMessage(reasons) ? [...reasons, "newTeam"] : reasons
}

/** A first message and one about a new team name the helpers. */
function helpersValue(task: TaskState | undefined, reasons: readonly string[]): SentenceValue {
  const isNewTeam = reasons.includes("newTeam")
  if (!task || !(isNewTeam || isFirstMessage(reasons))) return "none"
  if (task.helperNames.length > 0) return { list: task.helperNames }
  return isNewTeam ? "nobody" : "none"
}

const dayAndTime = (at: Date | null | undefined): SentenceValue => (at ? { dayAndTime: toMinutes(at) } : "none")

/** A task that is new or has changed names its cards. */
function cardsValue(task: TaskState | undefined, reason = ""): SentenceValue {
  if (!task?.cardWords || !["given", "helping", "changed"].includes(reason)) return "none"
  return { worded: task.cardWords[reason === "changed" ? "update" : "first"] }
}

/** The deadline, or the span that ends with it. */
const dueValues = (startsAt: string | null | undefined, due: number | null): Sentence["values"] => ({
  due: due === null || startsAt ? "none" : { dayAndTime: due },
  span: due !== null && startsAt ? { from: toMinutes(new Date(startsAt)), to: due } : "none",
})

/** The former time and room of a meeting, where they differ from the present ones. Null if neither is known to. */
function formerValues(heard: HeardTask, task: TaskState): Sentence["values"] | null {
  const was = parseOccasion(heard.occasion)
  const is = parseOccasion(task.occasion)
  const start = was.start?.getTime() === is.start?.getTime() ? null : was.start
  const room = was.roomId === is.roomId ? "" : heard.room
  return is.start && (start || (room && task.room))
    ? { formerStart: dayAndTime(start), formerRoom: (task.room && room) || "none" }
    : null
}

/**
 * The line, if any, for a reader who `was` told this of a task: how it has changed for them, and the reminders that have been raised
 * since and are still true. Without `task` it has been deleted.
 */
export function taskNews(
  task: TaskState | undefined,
  readerId: string,
  was: Arrangement | undefined,
  event: TaskEvent,
  now: Date,
): Difference[] {
  const key = task?.id ?? was?.key
  const isFinished = task?.status === "DONE"
  if (!key || (task?.isOver && !isFinished)) return []
  const heard = heardValues.parse(was?.sentence.values ?? {})
  const isOwner = task?.ownerId === readerId
  const reminders = task
    ? remindersOf(task, event.zone, now).filter((each) => each.to === readerId && isRaisedSince(heard, task, each))
    : []
  const own = task && isDoneBy(task, readerId) ? task : undefined
  const reasons = isFinished
    ? changeSinceFinish(heard, own, event)
    : [...withTeamChange(changeSince(heard, own, isOwner, now), heard, own), ...reminders.map(({ why }) => why)]
  if (reasons.length === 0) return []
  const newDay = task && reasons[0] === "eventMoved" && firstDayOf(task.occasion)
  const firstDay = newDay ? instantOf(newDay, "12:00", event.zone) : null
  const isLost = reasons[0] === "lost" || reasons[0] === "calledOff"
  const isMove = reasons[0] === "meetingMoved"
  const deadline = task?.dueAt && !isLost && !isFinished ? new Date(task.dueAt) : null
  const due = deadline && !(isMove && deadline < now) ? toMinutes(deadline) : null
  const former = isMove && task ? formerValues(heard, task) : null
  const values = {
    reasons: reasons.length,
    first: { word: `remind.${reasons[0]}` },
    last: { word: `remind.${reasons.at(-1)}` },
    task: task?.label ?? heard.task,
    start: dayAndTime(task?.meetingStart),
    room: task?.room || "none",
    firstDay: firstDay ? { day: toMinutes(firstDay) } : "none",
    owner: task && !isOwner && !isLost ? task.ownerName : "none",
    helpers: helpersValue(task, reasons),
    cards: cardsValue(task, reasons[0]),
    ...dueValues(task?.startsAt, due),
    ...former,
  }
  return [
    {
      key,
      at: due ?? toMinutes(now),
      was,
      isUnlisted:
        reasons.some((why) => ["meetingMoved", "eventMoved", "redo", "newTeam"].includes(why)) || (own && !isOwner),
      news: isLost ? "lost" : "changed",
      sentence: { key: former ? "mail.moved" : "mail.task", values },
    },
  ]
}
