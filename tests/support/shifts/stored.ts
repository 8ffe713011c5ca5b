import type { Prisma } from "@/lib/generated/prisma/client"
import { db } from "@/lib/platform/db"
import { POST_ROLE } from "@/lib/session/shifts/schema"

type Columns = Omit<Prisma.DutyShiftUncheckedCreateInput, "role" | "plannedAs" | "holders">

/** Writes a shift of the rota straight into the database, and returns its id. */
export async function storeShift(columns: Columns, holderIds: readonly string[] = []): Promise<string> {
  const holders = { create: holderIds.map((participationId) => ({ participationId })) }
  return (await db().dutyShift.create({ data: { role: POST_ROLE, plannedAs: "", ...columns, holders } })).id
}
