import { z } from "zod"
import { db, type Tx } from "@/lib/platform/db"
import { WORDING_KINDS } from "./schema"

/** The wordings of an event. Callers check permissions. */
export const wordingsOf = async (eventId: string, tx: Tx = db()) =>
  (await tx.wording.findMany({ where: { eventId }, orderBy: { id: "asc" } })).map((row) => ({
    ...row,
    kind: z.enum(WORDING_KINDS).parse(row.kind),
  }))
