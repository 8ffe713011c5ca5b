import type { Change } from "@/lib/core/contracts/change"
import { authorsOf } from "@/lib/core/events/policy"
import { type EventHead, isSmallMeeting, publishesDirectly } from "@/lib/core/events/schema"
import { REACH } from "@/lib/core/notices/queries/receipts"
import type { Reach } from "@/lib/core/notices/rules/reach"
import { scopeOf } from "@/lib/core/presence/rules/scope"
import { db } from "@/lib/platform/db"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import { staffRound } from "@/lib/workflows/publishing/rules/staff-news"
import { several } from "../rules/several"
import { absenceOf } from "../rules/touched"
import type { ProgressLine } from "../schema/progress"
import type { Answered, ChangeRecord } from "../schema/record"
import { checkersOf } from "./checkers"
import { loadConcernedIds } from "./concerned"
import type { ChangeHead } from "./page-data"
import { stateOf } from "./work-out"

/**
 * What a late change needs, line by line, as it stands now: check, publication, notices, papers, and what the nouns' answers have
 * left to do. Of a change that was taken back, what its undo needs. Callers check permissions.
 */
export async function progressOf(event: EventHead, change: ChangeHead): Promise<ProgressLine[]> {
  const eventId = event.id
  const { record, undoneAt, byName } = change
  if (undoneAt) {
    const wentOut = await db().planVersion.count({
      where: { eventId, status: "PUBLISHED", lateChangeIds: { has: change.id } },
    })
    const correction = wentOut > 0 ? await versionLines(event, change, undoneAt) : []
    return [...correction, ...(await followUps(record.undo?.answers ?? []))]
  }
  const lines = await Promise.all([
    versionLines(event, change, change.at),
    papersLine(change),
    followUps(record.answers),
    openLines(event, change),
  ])
  return [{ key: "written", step: "written", done: true, by: byName }, ...lines.flat()]
}

async function versionLines(event: EventHead, change: ChangeHead, since: Date): Promise<ProgressLine[]> {
  const { version } = change
  if (!version) return [{ key: "check", step: "notProposed", done: false }]
  if (version.status === "WITHDRAWN") return [{ key: "check", step: "withdrawn", done: false }]
  const { number, publishedAt, checkerName: by, returnReason: reason } = version
  const check: ProgressLine =
    by === null
      ? {
          key: "check",
          step: "toCheck",
          done: false,
          checkers: await checkersOf(event.id, authorsOf(version)),
        }
      : reason
        ? { key: "check", step: number === null ? "returned" : "wrong", done: false, reason, by }
        : { key: "check", step: "checked", done: true, by }
  if (number === null || publishedAt === null) return [check, { key: "published", step: "toPublish", done: false }]
  const seconds = Math.max(1, Math.round((publishedAt.getTime() - since.getTime()) / 1000))
  // A version that went out where nobody checks is not waiting for a check.
  const unchecked =
    check.step === "toCheck" && (publishesDirectly(event) || (isSmallMeeting(event) && check.checkers.length === 0))
  return [
    ...(unchecked ? [] : [check]),
    { key: "published", step: "published", done: true, number, seconds },
    ...(await toldLines(version.id, await loadConcernedIds(event.id, change))),
  ]
}

async function toldLines(versionId: string, concernedIds: ReadonlySet<string>): Promise<ProgressLine[]> {
  const attendees = await db().$queryRaw<{ name: string; reach: Reach }[]>`
    SELECT person.name, ${REACH} AS reach
    FROM "Notice" n JOIN "NoticeRecipient" r ON r."noticeId" = n.id
    JOIN "Participation" place ON place.id = r."participationId" JOIN "Person" person ON person.id = place."personId"
    WHERE n."versionId" = ${versionId} AND place.id = ANY(${[...concernedIds]}::text[])
    ORDER BY place.rank, place."listNumber", place.id`
  const staff = await db().$queryRaw<{ name: string; reach: Reach | null }[]>`
    SELECT person.name, CASE WHEN m."toldAt" IS NOT NULL THEN 'seen' END AS reach
    FROM "HandMessage" m JOIN "Participation" place ON place.id = m."participationId" JOIN "Person" person ON person.id = place."personId"
    WHERE m.round = ${staffRound(versionId)} ORDER BY place."listNumber", place.id`
  const people = [...attendees, ...staff]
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

/** What the answers have left for somebody to do. */
async function followUps(answers: Answered["answers"]): Promise<ProgressLine[]> {
  const lines: ProgressLine[] = []
  for (const { by, kept } of answers) {
    const { page, progress } = RESPONDERS.get(by) ?? {}
    for (const line of (await progress?.(kept, db())) ?? []) lines.push({ ...line, step: "answer", page })
  }
  return lines
}

/** The lines that were left open. One is settled when its noun, asked again about the same absence, answers without it. */
async function openLines(event: EventHead, { record, at }: ChangeHead): Promise<ProgressLine[]> {
  const parts = record.answers.filter(({ lines }) => lines.some(({ tone }) => tone === "open"))
  if (parts.length === 0) return []
  const change = await absenceAgain(event, record, at)
  const lines: ProgressLine[] = []
  for (const { by, lines: recorded } of parts) {
    const responder = RESPONDERS.get(by)
    const again = change && (await responder?.answer(change, db()))
    for (const { key, words } of recorded.filter(({ tone }) => tone === "open")) {
      const done = !again?.lines.some((line) => line.key === key)
      lines.push({ key: `${by} ${key}`, step: "answer", words, page: responder?.page, done })
    }
  }
  return lines
}

/** The absence of a change against the event as it is now. Null when it has ended. */
async function absenceAgain(
  event: EventHead,
  { presenceId, standingLeaveId, what, subject }: ChangeRecord,
  now: Date,
): Promise<Change | null> {
  const row = await db().presence.findFirst({ where: { id: presenceId ?? standingLeaveId ?? "", endedAt: null } })
  const { state } = await stateOf(event, db())
  const person = state.participants.find(({ id }) => id === subject.id)
  if (!row || !person || what === "return") return null
  const absence = absenceOf(person, scopeOf(row), row.substituteId, state)
  const nothing = { meetings: [], moved: [], cards: [], renaming: null, lostRoom: null, chosen: () => undefined }
  return { what, event, now, subject, before: state, after: state, absence, ...nothing }
}
