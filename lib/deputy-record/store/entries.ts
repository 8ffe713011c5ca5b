import type { z } from "zod"
import { writeAudits } from "@/lib/audit/store"
import { lockBody } from "@/lib/directory/store/bodies"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { joinablePersons } from "@/lib/people/queries/joinable"
import { db, inTransaction } from "@/lib/platform/db"
import { mandatesWhere } from "../queries/deputies"
import { entriesWhere } from "../queries/lines"
import type { addEntriesAsk, changeEntryAsk, oneEntryAsk, returnEntryAsk } from "../schema/asks"
import type { Entry } from "../schema/record"
import { auditedEntry, checkDay, checkNotAhead, heldOn, inKeptRecord, type OpenRecord, tellDeputy } from "./open"

/**
 * Enters one thing for several deputies, as confirmed. Whoever has it already gets no second one, and one who has reported it has it
 * confirmed. Refusals: no_such_body, no_such_person, record_day_ahead, record_not_deputy, record_nobody, record_entry_twice.
 */
export const addEntries = (
  actor: Actor,
  { bodyId, personIds, delegations, ...fields }: z.output<typeof addEntriesAsk>,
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

/** A step of the office on one entry, as its page showed it. Refusals: no_such_deputy, record_entry_changed. */
const onEntry =
  <Ask extends z.output<typeof oneEntryAsk>>(
    work: (
      open: OpenRecord,
      entry: Entry,
      ask: Ask,
      by: { decidedBy: string; decidedAt: Date },
    ) => Promise<Outcome<null>>,
  ) =>
  async (actor: Actor, ask: Ask, now: Date): Promise<Outcome<null>> => {
    const owner = await db().deputyEntry.findUnique({ where: { id: ask.entryId }, select: { personId: true } })
    return inKeptRecord(actor, owner?.personId ?? "", async (open) => {
      const [entry] = await entriesWhere({ id: ask.entryId, personId: open.personId, revision: ask.revision }, open.tx)
      return entry
        ? work(open, entry, ask, { decidedBy: actor.name, decidedAt: now })
        : refuse({ code: "record_entry_changed" })
    })
  }

const revision = { increment: 1 }

/** Corrects an entry, which stays in its state. Refuses record_entry_twice, and as `checkDay`. */
export const changeEntry = onEntry<z.output<typeof changeEntryAsk>>(async (open, entry, ask, { decidedAt: now }) => {
  const { tx, personId } = open
  const checked = await checkDay(open, ask.day, now)
  if (!checked.ok) return checked
  const same = pick(ask, ["day", "kind", "title"])
  if ((await tx.deputyEntry.count({ where: { personId, ...same, id: { not: entry.id } } })) > 0)
    return refuse({ code: "record_entry_twice" })
  await tx.deputyEntry.update({
    where: { id: entry.id },
    data: { ...same, ...pick(ask, ["note", "withheld"]), revision },
  })
  await open.audit("record.update", auditedEntry(ask), auditedEntry(entry))
  return accept(null)
})

export const confirmEntry = onEntry(async ({ tx, audit }, entry, _, by) => {
  await tx.deputyEntry.update({ where: { id: entry.id }, data: { ...by, state: "confirmed", reason: "", revision } })
  await audit("record.confirm", auditedEntry(entry))
  return accept(null)
})

/** Gives an entry back to the deputy who reported it, also after it was confirmed. Refuses not_allowed for one of the office's own. */
export const returnEntry = onEntry<z.output<typeof returnEntryAsk>>(async (open, entry, { reason }, by) => {
  if (!entry.byDeputy) return refuse({ code: "not_allowed" })
  await open.tx.deputyEntry.update({ where: { id: entry.id }, data: { ...by, state: "returned", reason, revision } })
  await open.audit("record.return", { ...auditedEntry(entry), reason })
  await tellDeputy(open, (t) => t("mail.returned", { title: entry.title, reason }), by.decidedAt)
  return accept(null)
})

export const deleteEntry = onEntry(async ({ tx, audit }, entry) => {
  await tx.deputyEntry.delete({ where: { id: entry.id } })
  await audit("record.delete", null, auditedEntry(entry))
  return accept(null)
})
