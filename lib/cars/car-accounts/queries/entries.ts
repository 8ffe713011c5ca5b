import { z } from "zod"
import type { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { ENTRY_KINDS, type Entry, PAYER_KINDS, type Payer } from "../schema/money"

const kindOf = z.enum(ENTRY_KINDS)
const payerKindOf = z.enum(PAYER_KINDS)

/** The columns of an entry that name its payer. They also serve as a filter. */
export const payerColumns = ({ kind, id }: Payer) => ({
  payerKind: kind,
  personId: (kind === "person" && id) || null,
  unitId: (kind === "unit" && id) || null,
  eventId: (kind === "event" && id) || null,
})

/** A filter for the ISO days of a year ("2027") or a month ("2027-03"). */
export const daysIn = (period: number | string): Prisma.StringFilter => {
  const [year, month] = String(period).split("-")
  return { gte: `${year}-${month ?? "01"}-01`, lte: `${year}-${month ?? "12"}-31` }
}

/** Entries by their day, and within it as they were made. The caller checks the right. */
export async function entriesOf(tx: Tx, where: Prisma.CarEntryWhereInput): Promise<Entry[]> {
  const named = { select: { name: true } }
  const rows = await tx.carEntry.findMany({
    where,
    include: { person: named, unit: named, event: { select: { shortTitle: true } } },
    orderBy: [{ day: "asc" }, { at: "asc" }, { id: "asc" }],
  })
  return rows.map(({ payerKind, personId, unitId, eventId, person, unit, event, ...row }) => ({
    ...row,
    kind: kindOf.parse(row.kind),
    at: toMinutes(row.at),
    payer: {
      kind: payerKindOf.parse(payerKind),
      id: personId ?? unitId ?? eventId ?? "",
      name: person?.name ?? unit?.name ?? event?.shortTitle ?? "",
    },
  }))
}
