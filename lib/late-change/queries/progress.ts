import { authorsOf } from "@/lib/events/policy"
import { meetingPlansOf } from "@/lib/meetings/queries/plan"
import { REACH } from "@/lib/notices/queries/receipts"
import type { Reach } from "@/lib/notices/rules/reach"
import { db } from "@/lib/platform/db"
import { STILL_TO_DO } from "@/lib/tasks/queries/tasks"
import { several } from "../rules/several"
import { namedRole } from "../rules/touched"
import type { ProgressLine } from "../schema/progress"
import type { ChangeRecord } from "../schema/record"
import { checkersOf } from "./checkers"
import type { ChangeHead } from "./desk"

/**
 * What a late change needs, line by line, as it stands now: check, publication, notices, papers, tasks, chairs. Of a change
 * that was taken back only the way of its correction, if it needs one. Callers check permissions.
 */
export async function progressOf(eventId: string, change: ChangeHead): Promise<ProgressLine[]> {
  const { record, version, undoneAt, byName } = change
  if (undoneAt) {
    const wentOut = await db().planVersion.count({
      where: { eventId, status: "PUBLISHED", lateChangeIds: { has: change.id } },
    })
    return wentOut > 0 ? versionLines(eventId, version, undoneAt) : []
  }
  const lines = await Promise.all([
    versionLines(eventId, version, change.at),
    papersLine(change),
    taskLines(eventId, record),
    insteadLines(eventId, record),
  ])
  return [{ key: "written", step: "written", done: true, by: byName }, ...lines.flat()]
}

async function versionLines(eventId: string, version: ChangeHead["version"], since: Date): Promise<ProgressLine[]> {
  if (!version) return [{ key: "check", step: "notProposed", done: false }]
  if (version.status === "WITHDRAWN") return [{ key: "check", step: "withdrawn", done: false }]
  const { number, publishedAt, checkerName: by, returnReason: reason } = version
  const check: ProgressLine =
    by === null
      ? {
          key: "check",
          step: "toCheck",
          done: false,
          checkers: await checkersOf(eventId, authorsOf(version)),
        }
      : reason
        ? { key: "check", step: number === null ? "returned" : "wrong", done: false, reason, by }
        : { key: "check", step: "checked", done: true, by }
  if (number === null || publishedAt === null) return [check, { key: "published", step: "toPublish", done: false }]
  const seconds = Math.max(1, Math.round((publishedAt.getTime() - since.getTime()) / 1000))
  return [check, { key: "published", step: "published", done: true, number, seconds }, ...(await toldLines(version.id))]
}

async function toldLines(versionId: string): Promise<ProgressLine[]> {
  const people = await db().$queryRaw<{ name: string; reach: Reach }[]>`
    SELECT person.name, ${REACH} AS reach
    FROM "Notice" n JOIN "NoticeRecipient" r ON r."noticeId" = n.id
    JOIN "Participation" place ON place.id = r."participationId" JOIN "Person" person ON person.id = place."personId"
    WHERE n."versionId" = ${versionId} ORDER BY place.rank, place."listNumber", place.id`
  const unseen = several(people.filter(({ reach }) => reach !== "seen"))
  return people.length === 0
    ? []
    : [{ key: "told", step: "told", done: unseen.count === 0, count: people.length, unseen }]
}

/** Papers printed before the publication are marked as a draft on every page, and do not count. */
async function papersLine({ id, version }: ChangeHead): Promise<ProgressLine> {
  const print = await db().auditEntry.findFirst({
    where: { subjectKind: "document", subjectId: id, after: { path: ["version"], equals: version?.number ?? 0 } },
    select: { actorName: true },
  })
  return { key: "papers", step: "papers", done: print !== null, by: print?.actorName }
}

/** The tasks the change has raised, and those at its meetings that the absent person still owns. */
async function taskLines(
  eventId: string,
  { tasks, presenceId, subject, meetings }: ChangeRecord,
): Promise<ProgressLine[]> {
  const raised = tasks.map(({ id }) => id)
  const orphaned = {
    ownerId: subject.id,
    ...STILL_TO_DO,
    meetingId: { in: meetings.map(({ meetingId }) => meetingId) },
  }
  const rows = await db().task.findMany({
    where: { eventId, OR: [{ id: { in: raised } }, ...(presenceId === null ? [] : [orphaned])] },
    select: { id: true, title: true, status: true, owner: { select: { person: { select: { name: true } } } } },
    orderBy: [{ dueAt: "asc" }, { id: "asc" }],
  })
  return rows.map(({ id: key, title, status, owner }) =>
    raised.includes(key)
      ? { key, step: "task", title, done: status === "DONE", by: owner?.person.name }
      : { key, step: "handOver", title, done: false },
  )
}

async function insteadLines(eventId: string, { open, subject }: ChangeRecord): Promise<ProgressLine[]> {
  const meetings = open.length === 0 ? [] : await meetingPlansOf(eventId)
  return open.map(({ meetingId, title, role }) => {
    const meeting = meetings.find(({ id }) => id === meetingId)
    return { key: meetingId, step: "instead", title, role, done: !meeting || namedRole(subject, meeting) === null }
  })
}
