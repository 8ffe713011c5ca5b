import { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Absence, Change } from "@/lib/core/contracts/change"
import { neededAt, passingRoles, type Role, staffAmong } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { toMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { areaLeadsOf, taskRecords } from "../queries/tasks"
import { changedTask, hasLapsed, isCalledOff, peopleOfTask, worksOn } from "../rules/task"
import { taskRecord } from "../schema"
import { type Post, postOfKey, postsHeld, postsPassed } from "./posts"
import { writeTasks } from "./write"

const say = wordsOf("tasks")

/** What a new owner changes of a task, as it was. */
const beforePassing = z.object({
  backupId: z.string().nullable(),
  helperIds: z.array(z.string()),
  status: z.enum(["OPEN", "ACCEPTED", "DONE"]),
  assignedAt: z.string().nullable(),
  acceptedAt: z.string().nullable(),
})

/** The person's part in unfinished tasks that belong to a meeting they miss, or fall due while they are away. What prepared a past meeting is left out. */
export async function taskRolesOf(absence: Absence, { event, before, now }: Change, tx: Tx): Promise<Role[]> {
  const { person, covers, others } = absence
  const leads = await areaLeadsOf(event.id, tx)
  const own = (await taskRecords(event.id, tx)).filter((task) => peopleOfTask(task).includes(person.id))
  const endedIds = before.meetings.filter(({ to }) => to !== null && to <= toMinutes(now)).map(({ id }) => id)
  return own.flatMap((task) => {
    const meeting = before.meetings.find(({ id }) => id === task.meetingId)
    if (task.status === "DONE" || isCalledOff(task, meeting) || hasLapsed(task, endedIds)) return []
    const when = meeting && covers(meeting) ? meeting : task.dueAt ? new Date(task.dueAt) : null
    const name = (post: Post | "helper") =>
      say((t) => {
        const title = [meeting?.title, task.title].filter(Boolean).join(" · ")
        return t("onChange.ofTask", { title, post: t(`onChange.posts.${post}`, { assembly: assemblyOf(event) }) })
      })
    const lead = leads.find(({ area }) => area === task.area)
    const near = [...(lead ? [lead.ownerId, lead.backupId] : []), ...task.helperIds]
    const roles = postsHeld(absence, task, { when, name, near })
    if (task.helperIds.includes(person.id) && covers(when)) {
      const further = others(when).filter(({ id }) => !worksOn(task, id))
      const offer = { successors: staffAmong(further, person), further, empty: "usual" } as const
      roles.push({ key: `helper ${task.id}`, name: name("helper"), ...neededAt(when), ...offer })
    }
    return roles.map((role) => ({ ...role, memo: beforePassing.parse(task) }))
  })
}

export const taskRoles = passingRoles({
  title: () => say((t) => t("title")),
  page: "tasks",
  held: taskRolesOf,
  holders: async ({ event }, tx) => (await taskRecords(event.id, tx)).flatMap(peopleOfTask),
  toldBy: (key) => (["owner", "helper"].includes(postOfKey(key).post) ? "tasks" : undefined),
  async pass({ tx, actor, event, now }, passing) {
    const { from, to, back } = passing
    const { post, id } = postOfKey(passing.key)
    const tasks = await taskRecords(event.id, tx, [id])
    const task = tasks.map((row) => taskRecord.parse(row)).find(({ status }) => status !== "DONE")
    if (!task) return accept(false)
    const was = beforePassing.parse(passing.memo)
    const posts = post === "helper" ? task : postsPassed(task, { ...passing, memo: was.backupId })
    if (!posts || (post === "helper" && from && !task.helperIds.includes(from.id))) return accept(false)
    const helperIds =
      post === "helper"
        ? [...task.helperIds.filter((other) => other !== from?.id), ...(to ? [to.id] : [])]
        : [...task.helperIds, ...was.helperIds.filter((other) => back && other === from?.id)]
    const next = changedTask(task, { ...pick(posts, ["ownerId", "backupId", "leaderId"]), helperIds }, now)
    const put = [back && post === "owner" ? { ...next, ...pick(was, ["status", "assignedAt", "acceptedAt"]) } : next]
    const written = await writeTasks({ tx, event, tasks, now }, actor, "task.assign", { put, isUrgent: true })
    return written.ok ? accept(true) : written
  },
})

/** 板块分工 holds for the whole event, so it passes on only with an absence from all of it. */
export const areaRoles = passingRoles({
  title: () => say((t) => t("onChange.areas")),
  page: "tasks",
  holders: async ({ event }, tx) =>
    (await areaLeadsOf(event.id, tx)).flatMap(({ ownerId, backupId, leaderId }) => [ownerId, backupId, leaderId]),
  held: async (absence, { event }, tx) =>
    (await areaLeadsOf(event.id, tx)).flatMap((lead) => {
      const name = (post: Post) =>
        say((t) =>
          t("onChange.ofArea", {
            area: t(`areas.${lead.area}`),
            post: t(`onChange.posts.${post}`, { assembly: assemblyOf(event) }),
          }),
        )
      return postsHeld(absence, { ...lead, id: lead.area }, { when: null, name })
    }),
  async pass({ tx, actor, event: { id: eventId, title } }, passing) {
    const lead = (await areaLeadsOf(eventId, tx)).find(({ area }) => area === postOfKey(passing.key).id)
    const data = lead && postsPassed(lead, passing)
    if (!data) return accept(false)
    await tx.areaLead.updateMany({ where: { eventId, area: data.area }, data })
    const subject = { kind: "event", id: eventId, title }
    await writeAudit(tx, actor, { eventId, action: "task.leads", subject, after: { _leads: [data] } })
    return accept(true)
  },
})
