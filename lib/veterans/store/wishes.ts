import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { staffPlacesInOffice } from "@/lib/core/directory/store/office-list"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { instantOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { blankTask, changedTask } from "@/lib/session/tasks/rules/task"
import { openTasks, writeTasks } from "@/lib/session/tasks/store/write"
import type { finishWishInput, oneWishInput, wishInput } from "../schema/round"
import type { Veteran } from "../schema/veteran"
import { type OpenRoll, onRoll, onVeteran, personSubject } from "./open"
import { responsible } from "./teams"

// A wish is a task of the office. Its list is open to no organiser, so the program writes the task, and the user the audit row.

/** `ownerId` is a person. A wish that has this `id` already is changed. */
type WishToWrite = {
  id?: string
  text: string
  ownerId: string
  dueDay: string
  roundId: string | null
}

/** The time of day at which a wish is due. */
const DUE_AT = "17:00"

export async function writeWish(
  { tx, actor, now }: OpenRoll,
  veteran: Veteran,
  wish: WishToWrite,
): Promise<Outcome<null>> {
  const { id = newId(), text, ownerId, dueDay, roundId } = wish
  const owner = (await staffPlacesInOffice(tx, [ownerId])).get(ownerId)
  const tasks = await openTasks(tx, THE_PROGRAM, OFFICE_ID)
  if (!tasks.ok) return tasks
  const known = await tx.veteranWish.findUnique({ where: { id } })
  const task = changedTask(
    tasks.value.tasks.find((candidate) => candidate.id === known?.taskId) ?? { ...blankTask(newId()), proof: "words" },
    {
      title: text,
      standard: wordsFor(officeLocale(), "veterans")("wish.for", { name: veteran.name }),
      ownerId: owner,
      dueAt: instantOf(dueDay, DUE_AT, tasks.value.event.zone)?.toISOString(),
    },
    now,
  )
  const written = await writeTasks(tasks.value, THE_PROGRAM, known ? "task.update" : "task.create", { put: [task] })
  if (!written.ok || written.value === 0) return written.ok ? accept(null) : written
  if (!known) await tx.veteranWish.create({ data: { id, personId: veteran.personId, taskId: task.id, roundId } })
  await writeAudit(tx, actor, {
    action: "veterans.wish",
    subject: personSubject(veteran),
    after: { dueAt: task.dueAt, _part: id, _unlisted: true },
  })
  return accept(null)
}

/** Makes a task of what a veteran has asked for, or changes it. Refusals: as `responsible`, no_such_round, no_such_wish. */
export const saveWish = (
  actor: Actor,
  { wishId: id, personId, roundId, ownerIds, text, dueDay }: z.output<typeof wishInput>,
  now: Date,
) =>
  onVeteran<null>(actor, personId, now, async (open, veteran) => {
    const known = await open.tx.veteranWish.findUnique({
      where: { id },
      include: { task: { select: { owner: true } } },
    })
    if (known && known.personId !== personId) return refuse({ code: "no_such_wish" })
    if (roundId && (await open.tx.round.count({ where: { id: roundId } })) === 0)
      return refuse({ code: "no_such_round" })
    const leading = await open.tx.roundTeam.findFirst({ where: { roundId, leaderId: ownerIds[0] ?? "" } })
    const owner = await responsible(open, ownerIds, leading?.leaderId ?? known?.task.owner?.personId)
    return owner.ok
      ? writeWish(open, veteran, { id, text, dueDay, ownerId: owner.value.id, roundId: roundId || null })
      : owner
  })

/** Enters that a wish has been seen to, for an owner who reports by phone, or opens it again. Refuses no_such_wish. */
export const finishWish = (actor: Actor, { wishId, done, result }: z.output<typeof finishWishInput>, now: Date) =>
  onRoll<null>(actor, now, async ({ tx }) => {
    const wish = await tx.veteranWish.findUnique({ where: { id: wishId }, include: { person: true } })
    if (!wish) return refuse({ code: "no_such_wish" })
    const tasks = await openTasks(tx, THE_PROGRAM, OFFICE_ID)
    if (!tasks.ok) return tasks
    const task = tasks.value.tasks.find(({ id }) => id === wish.taskId)
    if (!task || (task.status === "DONE") === done) return accept(null)
    const next = done
      ? { status: "DONE" as const, result, doneAt: now.toISOString() }
      : { status: "OPEN" as const, result: "", doneAt: null }
    const written = await writeTasks(tasks.value, THE_PROGRAM, done ? "task.finish" : "task.reopen", {
      put: [{ ...task, ...next }],
    })
    if (!written.ok) return written
    await tx.task.update({ where: { id: task.id }, data: { doneBy: done ? actor.name : "" } })
    const subject = personSubject({ personId: wish.personId, name: wish.person.name })
    await writeAudit(tx, actor, { action: "veterans.wish", subject, after: { status: next.status } })
    return accept(null)
  })

/** Deletes a wish with its task. */
export const deleteWish = (actor: Actor, { wishId }: z.output<typeof oneWishInput>, now: Date) =>
  onRoll<null>(actor, now, async ({ tx }) => {
    const wish = await tx.veteranWish.findUnique({ where: { id: wishId }, include: { person: true } })
    if (!wish) return accept(null)
    const tasks = await openTasks(tx, THE_PROGRAM, OFFICE_ID)
    if (!tasks.ok) return tasks
    const written = await writeTasks(tasks.value, THE_PROGRAM, "task.delete", { drop: [wish.taskId] })
    if (!written.ok) return written
    const subject = personSubject({ personId: wish.personId, name: wish.person.name })
    await writeAudit(tx, actor, { action: "veterans.wish_delete", subject })
    return accept(null)
  })
