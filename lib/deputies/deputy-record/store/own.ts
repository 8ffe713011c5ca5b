import type { z } from "zod"
import type { LinkHolder } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { entriesWhere } from "../queries/lines"
import type { askCorrectionInput, reportEntryInput, takeBackInput } from "../schema/inputs"
import { RECORD_LIMITS } from "../schema/record"
import { auditedEntry, checkDay, inRecord, type OpenRecord } from "./open"

/** Whoever has opened their link. They write to their own record alone. */
export type LinkedDeputy = LinkHolder & { readonly personId: string }

async function checkRoom({ tx, personId }: OpenRecord): Promise<Outcome<null>> {
  const entries = await tx.deputyEntry.count({ where: { personId, state: "reported" } })
  const requests = await tx.deputyCorrection.count({ where: { personId, state: "open" } })
  return entries + requests < RECORD_LIMITS.waiting
    ? accept(null)
    : refuse({ code: "record_too_many_waiting", most: RECORD_LIMITS.waiting })
}

/**
 * A deputy reports something, or changes what is not confirmed. It then waits for the office. The same thing twice makes one entry.
 * Refusals: record_entry_changed, record_entry_twice, record_too_many_waiting, and those of `checkDay`.
 */
export const reportEntry = (deputy: LinkedDeputy, input: z.output<typeof reportEntryInput>, now: Date) =>
  inRecord<"reported">(deputy, deputy.personId, async (open) => {
    const { tx, personId } = open
    const checked = await checkDay(tx, [open], input.day, now)
    if (!checked.ok) return checked
    const same = { personId, ...pick(input, ["day", "kind", "title"]) }
    const [twin] = await entriesWhere(same, tx)
    const [meant] = input.entryId
      ? await entriesWhere({ id: input.entryId, personId, state: { not: "confirmed" } }, tx)
      : [twin]
    if (input.entryId && !meant) return refuse({ code: "record_entry_changed" })
    if (twin && (twin.state === "confirmed" || twin.id !== meant?.id)) return refuse({ code: "record_entry_twice" })
    const room = meant?.state === "reported" ? accept(null) : await checkRoom(open)
    if (!room.ok) return room
    const data = {
      ...same,
      note: input.note,
      withheld: input.withheld !== "",
      state: "reported",
      byDeputy: true,
      reason: "",
    }
    if (meant) await tx.deputyEntry.update({ where: { id: meant.id }, data: { ...data, revision: { increment: 1 } } })
    else await tx.deputyEntry.create({ data })
    await open.audit("record.report", auditedEntry(input))
    return accept("reported")
  })

/** A deputy asks for a correction. The same words twice make one request. Refuses record_too_many_waiting. */
export const askCorrection = (deputy: LinkedDeputy, input: z.output<typeof askCorrectionInput>, now: Date) =>
  inRecord<"asked">(deputy, deputy.personId, async (open) => {
    const { tx, personId } = open
    if ((await tx.deputyCorrection.count({ where: { personId, ...input, state: "open" } })) > 0) return accept("asked")
    const room = await checkRoom(open)
    if (!room.ok) return room
    await tx.deputyCorrection.create({ data: { personId, ...input, askedAt: now } })
    await open.audit("record.ask", { title: input.about, reason: input.text })
    return accept("asked")
  })

/** A deputy takes back an entry that is not confirmed, or a request that is not answered. Refuses record_entry_changed once it is. */
export const takeBack = (deputy: LinkedDeputy, { takeBack: id }: z.output<typeof takeBackInput>) =>
  inRecord<"takenBack">(deputy, deputy.personId, async ({ tx, personId, audit }) => {
    const where = { id, personId }
    const entry = await tx.deputyEntry.findFirst({ where })
    const request = await tx.deputyCorrection.findFirst({ where })
    if (entry?.state === "confirmed" || (request && request.state !== "open"))
      return refuse({ code: "record_entry_changed" })
    if (entry) await tx.deputyEntry.delete({ where })
    if (request) await tx.deputyCorrection.delete({ where })
    if (entry || request) await audit("record.take_back", null, { title: entry?.title ?? request?.text })
    return accept("takenBack")
  })
