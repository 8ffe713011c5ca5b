import { writeAudit } from "@/lib/core/audit/store"
import { lastsUntil } from "@/lib/core/directory/queries/bodies"
import { officeDay } from "@/lib/core/directory/queries/today"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE, type Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { keepsRecordOf, mandatesWhere } from "../queries/deputies"
import type { RecordWords } from "../rules/words"
import type { EntryFields } from "../schema/inputs"

export type OpenRecord = {
  readonly tx: Tx
  readonly personId: string
  readonly name: string
  readonly audit: (
    action: string,
    after: Prisma.InputJsonObject | null,
    before?: Prisma.InputJsonObject,
  ) => Promise<void>
}

/** Runs `work` in one transaction in which the writers of a deputy's record take turns. Callers check permissions. Refuses no_such_deputy. */
export const inRecord = <T>(
  actor: Actor,
  personId: string,
  work: (open: OpenRecord) => Promise<Outcome<T>>,
): Promise<Outcome<T>> =>
  inTransaction<Outcome<T>>(async (tx) => {
    await tx.$queryRaw`SELECT 1 FROM "Person" WHERE id = ${personId} FOR NO KEY UPDATE`
    const [deputy] = await mandatesWhere({ personId }, tx)
    if (!deputy) return refuse({ code: "no_such_deputy" })
    const { name } = deputy
    const subject = { kind: "person", id: personId, title: name }
    return work({
      tx,
      personId,
      name,
      audit: (action, after, before) => writeAudit(tx, actor, { action, subject, before, after }),
    })
  })

/** `inRecord` for those who keep the deputy's congress. For everybody else there is no such deputy. */
export const inKeptRecord: typeof inRecord = (actor, personId, work) =>
  inRecord(actor, personId, async (open) =>
    (await keepsRecordOf(actor, personId, open.tx)) ? work(open) : refuse({ code: "no_such_deputy" }),
  )

export async function checkNotAhead(tx: Tx, day: string, now: Date): Promise<Outcome<null>> {
  return day > (await officeDay(now, tx)) ? refuse({ code: "record_day_ahead", input: "day" }) : accept(null)
}

/** A filter for the mandates that held on an ISO day. */
export const heldOn = (day: string): Prisma.BodyMemberWhereInput => ({
  fromDay: { lte: day },
  ...lastsUntil(day),
})

/** An entry is of a past day on which each of its people was a deputy. Refusals: record_day_ahead, record_not_deputy. */
export async function checkDay(
  tx: Tx,
  people: readonly { personId: string; name: string }[],
  day: string,
  now: Date,
): Promise<Outcome<null>> {
  const past = await checkNotAhead(tx, day, now)
  if (!past.ok) return past
  const mandates = await mandatesWhere({ personId: { in: people.map(({ personId }) => personId) }, ...heldOn(day) }, tx)
  const deputies = new Set(mandates.map(({ personId }) => personId))
  const names = people.filter(({ personId }) => !deputies.has(personId)).map(({ name }) => name)
  return names.length === 0 ? accept(null) : refuse({ code: "record_not_deputy", input: "day", names, day })
}

/** What the audit log keeps of an entry. */
export const auditedEntry = ({ day, title, note }: EntryFields): Prisma.InputJsonObject => ({
  title: `${day} ${title}`,
  note,
})

/** Sends the deputy one sentence, with their link. */
export async function tellDeputy(
  { tx, personId }: OpenRecord,
  sentence: (t: RecordWords) => string,
  now: Date,
): Promise<void> {
  const words = (locale: Locale) => {
    const t = wordsFor(locale, "deputyRecord")
    return { title: t("mail.title"), body: "", lines: [sentence(t)] }
  }
  const topic = wordsFor(DEFAULT_LOCALE, "deputyRecord")("title")
  await tellPersons(tx, { noun: "record", topic, personIds: [personId], words }, now)
}
