import type { z } from "zod"
import type { DelegateActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { readingOf } from "../queries/reading"
import type { noteInput } from "../schema/inputs"

/**
 * Writes the reader's note on a page. An empty one removes it, also after the paper has closed. There is no audit row: that
 * somebody took a note is private too. Refusals: material_closed, material_no_such_page.
 */
export async function saveNote(
  reader: DelegateActor,
  { text, ...page }: z.output<typeof noteInput>,
  now: Date,
): Promise<Outcome<null>> {
  const key = { ...page, participationId: reader.participationId }
  if (text === "") {
    await db().materialNote.deleteMany({ where: key })
    return accept(null)
  }
  const paper = (await readingOf(reader, now)).papers.find(({ id }) => id === page.materialId)
  if (!paper) return refuse({ code: "material_closed" })
  // A note that was begun before a new version came belongs to the version that its writer saw.
  if (page.version > paper.version || (page.version === paper.version && page.page > paper.pages))
    return refuse({ code: "material_no_such_page" })
  const where = { materialId_participationId_version_page: key }
  await db().materialNote.upsert({ where, create: { ...key, text }, update: { text } })
  return accept(null)
}
