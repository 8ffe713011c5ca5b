import type { Tx } from "@/lib/platform/db"
import { type Speaker, speakersIn } from "../rules/speakers"

/** Keeps one row for each person whom the paragraphs of an item or a bulletin name as a speaker. */
export async function writeSpeeches(
  tx: Tx,
  source: { partId: string } | { bulletinId: string },
  paragraphs: readonly string[],
  people: readonly Speaker[],
): Promise<void> {
  const ids = speakersIn(paragraphs, people).speakers.map(({ id }) => id)
  await tx.speech.deleteMany({ where: { ...source, participationId: { notIn: ids } } })
  await tx.speech.createMany({
    data: ids.map((participationId) => ({ ...source, participationId })),
    skipDuplicates: true,
  })
}
