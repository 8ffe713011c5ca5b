import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { clientAddress } from "@/lib/platform/client-address"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { editUnderWay, noteWritten } from "@/lib/platform/editing"
import { loadPersonsIn } from "./queries/persons-in"
import type { HandOut } from "./schema"
import { refuseOverwriting } from "./store/overwrites"

export type AuditRecord = {
  eventId?: string | null
  /** noun.verb: "meeting.move", "people.import" */
  action: string
  subject: { kind: string; id: string; title: string }
  before?: Prisma.InputJsonValue | null
  after?: Prisma.InputJsonValue | null
}

const rowOf = (actor: Actor, record: AuditRecord, address: string | null) => ({
  at: clock.now(),
  actorId: actorId(actor),
  actorName: actor.name,
  eventId: record.eventId ?? null,
  action: record.action,
  subjectKind: record.subject.kind,
  subjectId: record.subject.id,
  subjectTitle: record.subject.title,
  before: record.before ?? undefined,
  after: record.after ?? undefined,
  address,
})

/** The row of a record, for changes that are written in one statement (lib/core/holds/store/take.ts). */
export const auditRow = async (actor: Actor, record: AuditRecord) => rowOf(actor, record, await clientAddress())

/**
 * Writes one audit row in the caller's transaction. Never pass secrets (passwords, tokens) in before/after. An edit lists each field
 * that it replaces on both sides, or says `_unlisted` (rules/clashes.ts): that keeps a colleague's work from being overwritten.
 */
export async function writeAudit(tx: Tx, actor: Actor, record: AuditRecord): Promise<void> {
  await refuseOverwriting(tx, actor, [record])
  const { id } = await tx.auditEntry.create({ data: await auditRow(actor, record), select: { id: true } })
  noteWritten([Number(id)])
}

/** Writes the audit rows of one change to many subjects (an import, a bulk edit) in one statement. */
export async function writeAudits(tx: Tx, actor: Actor, records: readonly AuditRecord[]): Promise<void> {
  if (records.length === 0) return
  const address = await clientAddress()
  const data = records.map((record) => rowOf(actor, record, address))
  if (!editUnderWay()) return void (await tx.auditEntry.createMany({ data }))
  await refuseOverwriting(tx, actor, records)
  const written = await tx.auditEntry.createManyAndReturn({ data, select: { id: true } })
  noteWritten(written.map(({ id }) => Number(id)))
}

/** More people of an event than this are kept as a number only: then everybody on its list may be among them. */
const NAMED = 200

export type HandedOut = Omit<AuditRecord, "action" | "before" | "after"> & {
  action: HandOut
  /** Ids of the participations or persons whose names or details are in the file. */
  people: readonly string[]
  /** The data that the file is made of. It is not stored, but whoever it names is recorded too. */
  content?: unknown
  /** The version it was made from; null where there are no versions. */
  version: number | "draft" | null
  facts?: Readonly<Record<string, string | number | null>>
}

/** The audit record of a file that leaves the product: who took it, how many people are in it, and from which version. */
export async function handOutRecord(
  { action, people, content, version, facts, ...record }: HandedOut,
  tx: Tx = db(),
): Promise<AuditRecord> {
  const persons = await loadPersonsIn(tx, record.eventId ?? null, people, content)
  const isWholeList = persons.filter(({ isListed }) => isListed).length > NAMED
  const ids = persons.filter(({ isListed }) => !(isWholeList && isListed)).map(({ id }) => id)
  const after = { ...facts, version, people: people.length || persons.length, _people: ids, _wholeList: isWholeList }
  return { ...record, action, after }
}

/** Records a file before it is sent. Without the record there is no file. */
export const recordHandOut = async (actor: Actor, given: HandedOut): Promise<void> =>
  writeAudit(db(), actor, await handOutRecord(given))

/** Somebody who looks again within this time is not recorded again (milliseconds). */
const SAME_LOOK = 60 * 60_000

/**
 * Records what can be asked for again and again, so that it cannot flood the log: once an hour for each actor and subject, or with
 * "ever" only once. Of several requests at the same time one is recorded.
 */
export async function recordLook(tx: Tx, actor: Actor, given: HandedOut, now: Date | "ever"): Promise<void> {
  const { action, subject } = given
  const same = { action, subjectKind: subject.kind, subjectId: subject.id, actorId: actorId(actor) }
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${JSON.stringify(same)}, 0))`
  const lately = now === "ever" ? {} : { at: { gt: new Date(now.getTime() - SAME_LOOK) } }
  const seen = await tx.auditEntry.findFirst({ where: { ...same, ...lately }, select: { id: true } })
  if (!seen) await writeAudit(tx, actor, await handOutRecord(given, tx))
}

/** The same in a transaction of its own. */
export async function recordHandOutOnce(actor: Actor, given: HandedOut, now: Date | "ever"): Promise<void> {
  await inTransaction(async (tx) => accept(await recordLook(tx, actor, given, now)))
}
