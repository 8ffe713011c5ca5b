import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayReadOfficeDuty } from "@/lib/core/events/policy"
import { eventOrOfficeFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { inEventOrOfficeAs } from "@/lib/core/events/store/lock"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { withdrawRounds } from "@/lib/core/notices/store/withdraw"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { whoComes } from "@/lib/core/presence/rules/at-meeting"
import { dutyFactsOf, shiftsOf } from "@/lib/day/duty/queries"
import { isOffDuty } from "@/lib/day/duty/rules/fit"
import { dutyPeople } from "@/lib/day/duty/rules/on-duty"
import type { Actor } from "@/lib/kernel/actor"
import { actorId, THE_PROGRAM } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { instantOfField, momentLabel } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { acceptUpload, type Upload } from "@/lib/platform/upload"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { eventOfHelper, staffChoices } from "@/lib/session/tasks/queries/staff"
import { blankTask, changedTask } from "@/lib/session/tasks/rules/task"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { finishTasksIn } from "@/lib/session/tasks/store/work"
import { workerIn } from "@/lib/session/tasks/store/worker"
import { writeTasks } from "@/lib/session/tasks/store/write"
import { handledIncidents, incidentFactsOf } from "../queries"
import { officePlansIn, ownersIn } from "../queries/office-plans"
import { incidentCourse, standingLines } from "../rules"
import type { Contingency, IncidentRecord } from "../schema"
import { type incidentEntryInput, type reportIncidentInput, USUAL_REPORT_MINUTES } from "../schema"

export const MOST_INCIDENTS = 500
export const MOST_LINES = 100
export const LARGEST_PHOTO_MB = 8
export const MOST_PHOTOS = 12
/** Minutes in which the first steps of a plan are due. */
const FIRST_STEPS = 15

function timeGiven(at: string, { zone }: EventHead, now: Date): Outcome<Date> {
  const given = at === "" ? fromMinutes(toMinutes(now)) : instantOfField(at, zone)
  if (!given) return refuse({ code: "bad_time" })
  return given > now ? refuse({ code: "time_in_future" }) : accept(given)
}

/** The steps of a plan as urgent tasks, for the first of `people` who is of the staff and not on leave. */
async function startPlan(
  tx: Tx,
  event: EventHead,
  plan: Contingency,
  people: readonly string[],
  place: string,
  now: Date,
): Promise<TaskRecord[]> {
  const { staff } = await staffChoices(event.id, [], tx)
  const facts = await dutyFactsOf(event, tx)
  const moment = { from: toMinutes(now), to: toMinutes(now) + 1 }
  const there = whoComes(people, await presenceOf(event.id, tx), now)
  const [ownerId = null, backupId = null] = there.filter(
    (id) => staff.some((member) => member.id === id) && !isOffDuty(facts, id, moment),
  )
  const shared = {
    ownerId,
    backupId,
    standard: `${plan.title} · ${place}`,
    priority: 1,
    area: "security",
    stage: "during",
    proof: "tick",
    dueAt: fromMinutes(moment.from + FIRST_STEPS).toISOString(),
  } as const
  const put = plan.steps.map((title, position) => changedTask(blankTask(newId()), { ...shared, title, position }, now))
  const written = await writeTasks({ tx, event, tasks: [], now }, THE_PROGRAM, "task.create", { put })
  if (!written.ok) return []
  await tx.task.updateMany({ where: { id: { in: put.map(({ id }) => id) } }, data: { oneOff: true } })
  return put
}

/**
 * Opens an incident, which anybody who works at the event may. The steps of its plan become tasks, and its owners and those on
 * duty are told. Refusals: incident_open_already (so that nothing is handled twice), no_such_contingency, bad_time, time_in_future, too_many_records.
 */
export const reportIncident = (
  actor: Actor,
  { eventId, place, ...input }: z.output<typeof reportIncidentInput>,
  { now, locale }: PrintMoment,
) =>
  inTransaction<Outcome<{ incidentId: string; toCall: string[] }>>(async (tx) => {
    const worker = await workerIn(tx, actor, eventId)
    if (!worker.ok) return worker
    if (actor.kind === "delegate" && !(await eventOfHelper(actor, tx))) return refuse({ code: "not_allowed" })
    const { event } = worker.value
    const { plans, incidents } = await incidentFactsOf(eventId, tx)
    const plan = [...plans, ...(await officePlansIn(eventId, plans, tx))].find(({ id }) => id === input.planId)
    if (input.planId && !plan) return refuse({ code: "no_such_contingency" })
    if (incidents.length >= MOST_INCIDENTS) return refuse({ code: "too_many_records", most: MOST_INCIDENTS })
    const at = timeGiven(input.at, event, now)
    if (!at.ok) return at
    const title = plan?.title ?? wordsFor(locale, "incidents")("other")
    if (!input.another && incidents.some((incident) => incident.title === title && !incidentCourse(incident, 0).ended))
      return refuse({ code: "incident_open_already" })
    const onDuty = dutyPeople(await shiftsOf(event, tx), toMinutes(now), ["staff", "leader"])
    const owners =
      plan && !plans.includes(plan)
        ? await ownersIn(eventId, plan, tx)
        : { inEvent: [plan?.ownerId, plan?.backupId], outside: [] }
    const to = [...owners.inEvent, ...onDuty].flatMap((id) => id ?? [])
    const tasks = plan ? await startPlan(tx, event, plan, to, place, now) : []
    const entries = {
      create: {
        kind: "informed",
        at: at.value,
        who: input.who || actor.name,
        text: input.text,
        authorName: actor.name,
      },
    }
    const { id } = await tx.incident.create({
      data: {
        eventId,
        title,
        place,
        planVersion: plan?.version,
        reportMinutes: plan?.reportMinutes ?? USUAL_REPORT_MINUTES,
        taskIds: tasks.map((task) => task.id),
        reporterId: actorId(actor),
        entries,
      },
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "incident.create",
      subject: { kind: "incident", id, title },
      after: { tasks: tasks.length },
    })
    const words = (language: Locale) => ({
      title: wordsFor(language, "incidents")("mail", { title, place }),
      body: `${actor.name} ${momentLabel(at.value, event.zone, language)}`,
      lines: plan?.steps ?? [],
    })
    const { toCall } = await tellPeople(
      tx,
      event,
      { key: `incident:${id}`, urgentBy: actor.name, to: [...to, tasks[0]?.ownerId], words },
      now,
    )
    const office = owners.outside.length > 0 ? await eventOrOfficeFor(THE_PROGRAM, OFFICE_ID, tx) : null
    if (office) {
      const withEvent = (language: Locale) => ({
        ...words(language),
        body: `${event.shortTitle} ${words(language).body}`,
      })
      const telling = { key: `incident:${id}:office`, urgentBy: actor.name, to: owners.outside, words: withEvent }
      const unreached = (await tellPeople(tx, office.event, telling, now)).toCall
      toCall.push(...unreached.map((name) => (mayReadOfficeDuty(actor) ? name : office.event.shortTitle)))
    }
    return accept({ incidentId: id, toCall })
  })

/** Refusals: no_such_incident, not_allowed. */
async function handledIncident(
  tx: Tx,
  actor: Actor,
  eventId: string,
  incidentId: string,
  now: Date,
): Promise<Outcome<IncidentRecord>> {
  const facts = await incidentFactsOf(eventId, tx)
  const incident = facts.incidents.find(({ id }) => id === incidentId)
  const access = await eventOrOfficeFor(actor, eventId, tx)
  if (!incident || !access) return refuse({ code: "no_such_incident" })
  const handled = await handledIncidents(actor, access, facts, now, tx)
  return handled.has(incidentId) ? accept(incident) : refuse({ code: "not_allowed" })
}

async function acceptPhoto(
  actor: Actor,
  eventId: string,
  incidentId: string,
  file: File,
  now: Date,
): Promise<Outcome<Upload>> {
  const handled = await inEventOrOfficeAs(actor, eventId, mayReadTasks, (tx) =>
    handledIncident(tx, actor, eventId, incidentId, now),
  )
  return handled.ok ? acceptUpload(file, { limitMb: LARGEST_PHOTO_MB, kind: "picture", input: "photo" }) : handled
}

/**
 * Adds a line to the log of an incident that the actor handles, or one that corrects another. Refusals: not_allowed,
 * no_such_incident, changed_meanwhile, incident_tasks_open, bad_time, time_in_future, before_incident, too_many_files,
 * too_many_records, and those of `acceptUpload`.
 */
export async function addIncidentEntry(
  actor: Actor,
  { eventId, incidentId, photo: file, openTasks, ...line }: z.output<typeof incidentEntryInput>,
  now: Date,
): Promise<Outcome<null>> {
  const upload = file && (await acceptPhoto(actor, eventId, incidentId, file, now))
  if (upload && !upload.ok) return upload
  const photo = upload?.value.bytes
  return inEventOrOfficeAs(actor, eventId, mayReadTasks, async (tx, event) => {
    const handled = await handledIncident(tx, actor, eventId, incidentId, now)
    if (!handled.ok) return handled
    const incident = handled.value
    const { began, ended } = incidentCourse(incident, toMinutes(now))
    const standing = standingLines(incident.entries)
    const wrong = standing.find(({ id, kind }) => id === line.correctsId && kind === line.kind)
    const closes = line.kind === "ended" && !line.correctsId
    if (line.correctsId ? !wrong : line.kind === "informed" || (ended && closes))
      return refuse({ code: "changed_meanwhile" })
    if (!closes && incident.entries.length >= MOST_LINES) return refuse({ code: "too_many_records", most: MOST_LINES })
    const at = wrong && line.at === "" ? accept(fromMinutes(wrong.at)) : timeGiven(line.at, event, now)
    if (!at.ok) return at
    const minute = toMinutes(at.value)
    if (line.kind === "informed" ? standing.some((other) => other !== wrong && other.at < minute) : minute < began)
      return refuse({ code: "before_incident" })
    if (closes && openTasks !== "keep") {
      const count = await tx.task.count({ where: { id: { in: [...incident.taskIds] }, status: { not: "DONE" } } })
      if (count > 0 && !openTasks) return refuse({ code: "incident_tasks_open", count })
      // The log is for those who handle the incident, so none of its words go into the tasks.
      await finishTasksIn(tx, actor, eventId, incident.taskIds, now)
    }
    if (photo && (await tx.incidentEntry.count({ where: { incidentId, photo: { not: null } } })) >= MOST_PHOTOS)
      return refuse({ code: "too_many_files", most: MOST_PHOTOS })
    await tx.incidentEntry.create({
      data: { ...line, incidentId, photo, at: at.value, authorName: actor.name },
      select: { id: true },
    })
    if (closes) await withdrawRounds(tx, [`incident:${incidentId}`])
    // What was learnt belongs to the next version of the plan.
    const plan =
      line.kind === "lesson" && (await tx.contingencyPlan.findFirst({ where: { eventId, title: incident.title } }))
    if (plan)
      await tx.contingencyNote.create({
        data: {
          planId: plan.id,
          kind: "comment",
          version: plan.version,
          text: line.text,
          authorName: line.who,
          at: now,
        },
      })
    await writeAudit(tx, actor, {
      eventId,
      action: closes ? "incident.end" : "incident.update",
      subject: { kind: "incident", id: incidentId, title: incident.title },
    })
    return accept(null)
  })
}
