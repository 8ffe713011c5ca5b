import { type EventAccess, eventOrOfficeFor } from "@/lib/core/events/queries/access"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { nameByContent } from "@/lib/kernel/file-ending"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import { mayPlanTasks, mayReadTasks } from "@/lib/session/tasks/policy"
import { ownPlaceIn, staffChoices } from "@/lib/session/tasks/queries/staff"
import { taskRecords } from "@/lib/session/tasks/queries/tasks"
import { mayReadAllLogs } from "./policy"
import { withOfficePlans } from "./queries/office-plans"
import { incidentCourse } from "./rules"
import type { IncidentFacts } from "./schema"
import { incidentEntryKind, planNoteKind } from "./schema"
/** The plans of an event, and its incidents, newest first. Callers check permissions. */
export async function incidentFactsOf(eventId: string, tx: Tx = db()): Promise<IncidentFacts> {
  const [plans, incidents] = await Promise.all([
    tx.contingencyPlan.findMany({ where: { eventId }, orderBy: { id: "asc" } }),
    tx.incident.findMany({
      where: { eventId },
      orderBy: { id: "desc" },
      omit: { reporterId: true },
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

/**
 * The ids of the incidents whose log the actor may read and add to. Besides those who read all, an incident is handled by whoever
 * reported it, by the owner and backup of its plan and of its tasks, and by those on duty while it is open.
 */
export async function handledIncidents(
  actor: Actor,
  { event, membership }: EventAccess,
  { plans, incidents }: IncidentFacts,
  now: Date,
  tx: Tx = db(),
): Promise<Set<string>> {
  const ids = incidents.map(({ id }) => id)
  if (mayReadAllLogs(actor, membership)) return new Set(ids)
  if (!mayReadTasks(actor) || ids.length === 0) return new Set()
  const me = await ownPlaceIn(actor, event.id, tx)
  const reported = await tx.incident.findMany({
    where: { id: { in: ids }, reporterId: actorId(actor) },
    select: { id: true },
  })
  const tasks = await tx.task.findMany({ where: { OR: [{ ownerId: me }, { backupId: me }] }, select: { id: true } })
  const shifts = await tx.dutyShift.findMany({ where: { holderId: me, startsAt: { lte: now } } })
  const handled = incidents.filter((incident) => {
    const { began, ended } = incidentCourse(incident, toMinutes(now))
    const until = ended?.at ?? toMinutes(now)
    return (
      reported.some(({ id }) => id === incident.id) ||
      plans.some(({ title, ownerId, backupId }) => title === incident.title && [ownerId, backupId].includes(me)) ||
      tasks.some(({ id }) => incident.taskIds.includes(id)) ||
      shifts.some(({ startsAt, endsAt }) => toMinutes(startsAt) <= until && toMinutes(endsAt) > began)
    )
  })
  return new Set(handled.map(({ id }) => id))
}

/**
 * What the page of incidents shows. Door staff get only the plans. Of an incident that the actor does not handle, the times are
 * shown without texts and photographs. Null when the actor may not see the event.
 */
export async function incidentsPageData(actor: Actor, eventId: string, now: Date) {
  const access = await eventOrOfficeFor(actor, eventId)
  if (!access) return null
  const mayRead = mayReadTasks(actor)
  const { plans, incidents } = await incidentFactsOf(eventId)
  const handled = await handledIncidents(actor, access, { plans, incidents }, now)
  const shown = incidents.map((incident) =>
    handled.has(incident.id)
      ? incident
      : { ...incident, entries: incident.entries.map((line) => ({ ...line, text: "" })) },
  )
  const [notes, photos, tasks, me] = await Promise.all([
    mayRead ? db().contingencyNote.findMany({ where: { plan: { eventId } }, orderBy: { id: "desc" } }) : [],
    db().incidentEntry.findMany({
      where: { incidentId: { in: [...handled] }, photo: { not: null } },
      select: { id: true },
    }),
    mayRead
      ? taskRecords(
          eventId,
          db(),
          incidents.flatMap(({ taskIds }) => taskIds),
        )
      : [],
    ownPlaceIn(actor, eventId),
  ])
  const people = await staffChoices(
    eventId,
    [...plans, ...tasks].flatMap(({ ownerId, backupId }) => [ownerId, backupId]),
  )
  return {
    ...access,
    ...people,
    ...(await withOfficePlans(actor, eventId, plans, people.nameOf)),
    actor,
    plans,
    tasks,
    mayRead,
    me,
    incidents: mayRead ? shown : [],
    handled,
    openTitles: incidents.filter((incident) => !incidentCourse(incident, 0).ended).map(({ title }) => title),
    notes: notes.map((note) => ({ ...note, kind: planNoteKind.parse(note.kind) })),
    withPhoto: new Set(photos.map(({ id }) => id)),
    mayEdit: mayPlanTasks(actor, access.membership),
    now: toMinutes(now),
  }
}
export type IncidentsPageData = NonNullable<Awaited<ReturnType<typeof incidentsPageData>>>

/** The photograph of a line of a log. Null when the actor may not see it. */
export async function incidentPhotoFor(actor: Actor, eventId: string, id: string, now: Date) {
  const access = await eventOrOfficeFor(actor, eventId)
  const handled = access ? await handledIncidents(actor, access, await incidentFactsOf(eventId), now) : []
  const entry = await db().incidentEntry.findFirst({
    where: { id, incidentId: { in: [...handled] } },
    select: { photo: true },
  })
  return entry?.photo ? { name: nameByContent(id, entry.photo), bytes: entry.photo } : null
}
