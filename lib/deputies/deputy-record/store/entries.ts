import type { z } from "zod"
import { writeAudits } from "@/lib/core/audit/store"
import { lockBody } from "@/lib/core/directory/store/bodies"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { db, inTransaction } from "@/lib/platform/db"
import { mandatesWhere, sameActivity } from "../queries/deputies"
import { entriesWhere } from "../queries/lines"
import type {
  addEntriesInput,
  changeEntryInput,
  deleteEntryInput,
  oneEntryInput,
  returnEntryInput,
} from "../schema/inputs"
import type { Entry } from "../schema/record"
import { auditedEntry, checkDay, checkNotAhead, heldOn, inKeptRecord, type OpenRecord, tellDeputy } from "./open"

/**
 * Enters one thing for several deputies, as confirmed. Whoever has it already gets no second one, and one who has reported it has it
 * confirmed. Refusals: no_such_body, no_such_person, record_day_ahead, record_not_deputy, record_nobody, record_entry_twice.
 */
export const addEntries = (
  actor: Actor,
  { bodyId, personIds, delegations, ...fields }: z.output<typeof addEntriesInput>,
  now: Date,
) =>
  inTransaction<Outcome<{ count: number }>>(async (tx) => {
    const body = await lockBody(tx, actor, bodyId, "keep")
    if (!body.ok) return body
    const past = await checkNotAhead(tx, fields.day, now)
    if (!past.ok) return past
    const wanted = { OR: [{ personId: { in: personIds } }, { delegation: { in: delegations } }] }
    const deputies = await mandatesWhere({ bodyId, AND: [heldOn(fields.day), wanted] }, tx)
    const ids = deputies.map(({ personId }) => personId)
    const others = personIds.filter((id) => !ids.includes(id))
    if (others.length > 0) {
      const known = await tx.person.findMany({
        where: { id: { in: others }, AND: await joinablePersons(tx, actor) },
        select: { name: true },
      })
      if (known.length === 0) return refuse({ code: "no_such_person" })
      return refuse({ code: "record_not_deputy", names: known.map(({ name }) => name), day: fields.day })
    }
    if (ids.length === 0) return refuse({ code: "record_nobody" })

    const decided = { state: "confirmed", decidedBy: actor.name, decidedAt: now, reason: "" }
    const confirmed = await tx.deputyEntry.updateManyAndReturn({
      where: { personId: { in: ids }, ...pick(fields, ["day", "kind", "title"]), state: { not: "confirmed" } },
      data: { ...decided, revision: { increment: 1 } },
    })
    const data = ids.map((personId) => ({ personId, ...fields, ...decided }))
    const made = await tx.deputyEntry.createManyAndReturn({ data, skipDuplicates: true })
    const changed = new Set([...confirmed, ...made].map(({ personId }) => personId))
    if (changed.size === 0) return refuse({ code: "record_entry_twice" })
    const audits = deputies
      .filter(({ personId }) => changed.has(personId))
      .map(({ personId: id, name: title }) => ({
        action: "record.create",
        subject: { kind: "person", id, title },
        after: auditedEntry(fields),
      }))
    await writeAudits(tx, actor, audits)
    return accept({ count: changed.size })
  })

/** `by`: who decides, and when. */
type OpenEntry = OpenRecord & {
  readonly actor: Actor
  readonly entry: Entry
  readonly by: { decidedBy: string; decidedAt: Date }
}

/** A step of the office on one entry, as its page showed it. Refusals: no_such_deputy, record_entry_changed. */
const onEntry =
  <Input extends z.output<typeof oneEntryInput>>(work: (open: OpenEntry, input: Input) => Promise<Outcome<null>>) =>
  async (actor: Actor, input: Input, now: Date): Promise<Outcome<null>> => {
    const owner = await db().deputyEntry.findUnique({ where: { id: input.entryId }, select: { personId: true } })
    return inKeptRecord(actor, owner?.personId ?? "", async (open) => {
      const [entry] = await entriesWhere(
        { id: input.entryId, personId: open.personId, revision: input.revision },
        open.tx,
      )
      const by = { decidedBy: actor.name, decidedAt: now }
      return entry ? work({ ...open, actor, entry, by }, input) : refuse({ code: "record_entry_changed" })
    })
  }

const revision = { increment: 1 }

/** The entry, and with `forAll` the same of other deputies. Each comes with its subject in the audit log. */
async function entriesMeant({ tx, actor, entry }: OpenEntry, forAll: boolean) {
  const rows = await tx.deputyEntry.findMany({
    where: { OR: [{ id: entry.id }, ...(forAll ? [sameActivity(actor, entry)] : [])] },
    select: { id: true, personId: true, note: true, person: { select: { name: true } } },
  })
  return rows.map(({ person, ...row }) => ({
    ...row,
    subject: { kind: "person", id: row.personId, title: person.name },
  }))
}

/**
 * Corrects an entry, which stays in its state. Another deputy's note changes only if it was the same. Refusals: record_day_ahead,
 * record_not_deputy, record_entry_twice.
 */
export const changeEntry = onEntry<z.output<typeof changeEntryInput>>(async (open, input) => {
  const { tx, actor, entry, by } = open
  const meant = await entriesMeant(open, input.forAll)
  const checked = await checkDay(
    tx,
    meant.map(({ personId, subject }) => ({ personId, name: subject.title })),
    input.day,
    by.decidedAt,
  )
  if (!checked.ok) return checked
  const id = { in: meant.map((row) => row.id) }
  const same = pick(input, ["day", "kind", "title"])
  const twins = { personId: { in: meant.map(({ personId }) => personId) }, ...same, NOT: { id } }
  if ((await tx.deputyEntry.count({ where: twins })) > 0) return refuse({ code: "record_entry_twice" })
  await tx.deputyEntry.updateMany({ where: { id }, data: { ...same, withheld: input.withheld, revision } })
  await tx.deputyEntry.updateMany({ where: { id, note: entry.note }, data: { note: input.note } })
  const audits = meant.map(({ subject, note }) => ({
    action: "record.update",
    subject,
    before: auditedEntry({ ...entry, note }),
    after: auditedEntry(note === entry.note ? input : { ...input, note }),
  }))
  await writeAudits(tx, actor, audits)
  return accept(null)
})

export const confirmEntry = onEntry(async ({ tx, audit, entry, by }) => {
  await tx.deputyEntry.update({ where: { id: entry.id }, data: { ...by, state: "confirmed", reason: "", revision } })
  await audit("record.confirm", auditedEntry(entry))
  return accept(null)
})

/** Gives an entry back to the deputy who reported it, also after it was confirmed. Refuses not_allowed for one of the office's own. */
export const returnEntry = onEntry<z.output<typeof returnEntryInput>>(async (open, { reason }) => {
  const { entry, by } = open
  if (!entry.byDeputy) return refuse({ code: "not_allowed" })
  await open.tx.deputyEntry.update({ where: { id: entry.id }, data: { ...by, state: "returned", reason, revision } })
  await open.audit("record.return", { ...auditedEntry(entry), reason })
  await tellDeputy(open, (t) => t("mail.returned", { title: entry.title, reason }), by.decidedAt)
  return accept(null)
})

export const deleteEntry = onEntry<z.output<typeof deleteEntryInput>>(async (open, { forAll }) => {
  const { tx, actor, entry } = open
  const meant = await entriesMeant(open, forAll)
  await tx.deputyEntry.deleteMany({ where: { id: { in: meant.map(({ id }) => id) } } })
  const audits = meant.map(({ subject, note }) => ({
    action: "record.delete",
    subject,
    before: auditedEntry({ ...entry, note }),
  }))
  await writeAudits(tx, actor, audits)
  return accept(null)
})
