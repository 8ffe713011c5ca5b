import { eventFor } from "@/lib/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import { mayPlanTasks, mayReadTasks } from "@/lib/tasks/policy"
import { ownPlaceIn, staffChoices } from "@/lib/tasks/queries/staff"
import { taskRecords } from "@/lib/tasks/queries/tasks"
import { pictureType } from "@/lib/tasks/rules/task"
import { incidentCourse } from "./rules"
import type { TroubleFacts } from "./schema"
import { incidentEntryKind, planNoteKind } from "./schema"
/** The plans of an event, and its incidents, newest first. Callers check permissions. */
export async function troubleOf(eventId: string, tx: Tx = db()): Promise<TroubleFacts> {
  const [plans, incidents] = await Promise.all([
    tx.contingencyPlan.findMany({ where: { eventId }, orderBy: { id: "asc" } }),
    tx.incident.findMany({
      where: { eventId },
      orderBy: { id: "desc" },
      include: { entries: { omit: { photo: true }, orderBy: [{ at: "asc" }, { id: "asc" }] } },
    }),
  ])
  return {
    plans,
    incidents: incidents.map((incident) => ({
      ...incident,
      entries: incident.entries.map((entry) => ({
        ...entry,
        kind: incidentEntryKind.parse(entry.kind),
        at: toMinutes(entry.at),
      })),
    })),
  }
}

/** What the page of incidents shows. Door staff get the plans but no logs, which may tell of somebody's health. Null when the actor may not see the event. */
export async function troubleFor(actor: Actor, eventId: string, now: Date) {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const reads = mayReadTasks(actor)
  const { plans, incidents } = await troubleOf(eventId)
  const [notes, photos, tasks, me] = await Promise.all([
    reads ? db().contingencyNote.findMany({ where: { plan: { eventId } }, orderBy: { id: "desc" } }) : [],
    db().incidentEntry.findMany({ where: { incident: { eventId }, photo: { not: null } }, select: { id: true } }),
    reads
      ? taskRecords(
          eventId,
          db(),
          incidents.flatMap(({ taskIds }) => taskIds),
        )
      : [],
    ownPlaceIn(actor, eventId),
  ])
  return {
    ...access,
    ...(await staffChoices(
      eventId,
      [...plans, ...tasks].flatMap(({ ownerId, backupId }) => [ownerId, backupId]),
    )),
    actor,
    plans,
    tasks,
    reads,
    me,
    incidents: reads ? incidents : [],
    openTitles: incidents.filter((incident) => !incidentCourse(incident, 0).ended).map(({ title }) => title),
    notes: notes.map((note) => ({ ...note, kind: planNoteKind.parse(note.kind) })),
    withPhoto: new Set(photos.map(({ id }) => id)),
    edits: mayPlanTasks(actor, access.membership),
    now: toMinutes(now),
  }
}
export type TroubleDesk = NonNullable<Awaited<ReturnType<typeof troubleFor>>>

/** The photograph of a line of a log. Null when the actor may not see it. */
export async function incidentPhotoFor(actor: Actor, eventId: string, id: string) {
  const allowed = mayReadTasks(actor) && (await eventFor(actor, eventId))
  const entry = allowed
    ? await db().incidentEntry.findFirst({ where: { id, incident: { eventId } }, select: { photo: true } })
    : null
  return entry?.photo ? { name: `${id}.${pictureType(entry.photo)?.slice(6)}`, bytes: entry.photo } : null
}
