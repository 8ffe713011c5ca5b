import { z } from "zod"
import { wordsOf } from "@/lib/core/contracts/words"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { IMPORTED_FILE } from "../schema/rows"

/** So many of the records that an undo leaves are named. */
const NAMED = 50

const ofImport = z.object({ subject: z.object({ kind: z.literal(IMPORTED_FILE) }) })

/** Whether this is the `data` of an import's step. A later change does not stand in the way of its undo. */
export const isOfImport = (data: unknown): boolean => ofImport.safeParse(data).success

/** Tells the user what the undo of an import does, and the titles of the records that it leaves, before it is done. */
export function askAboutImport(tx: Tx, left: readonly string[], deletes = true): void {
  const say = wordsOf("undo")
  const title = say((t) => t("imports.left", { count: left.length, more: String(left.length > NAMED), named: NAMED }))
  if (deletes) askFirst(tx, [{ title: say((t) => t("imports.undo")), lines: [say((t) => t("imports.what"))] }])
  if (left.length > 0) askFirst(tx, [{ title, lines: left.slice(0, NAMED).map((name) => say(() => name)) }])
}
