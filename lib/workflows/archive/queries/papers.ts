import { type ArchiveInput, type ArchivePart, PAPER_KINDS } from "@/lib/core/contracts/archive"
import { areasOff } from "@/lib/core/office/queries/areas"
import { isNounOff } from "@/lib/core/office/schema/areas"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { ARCHIVE_PARTS } from "@/lib/workflows/nouns/answers/archive"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"

/** What all nouns have for an event's archive, in the order of the catalogue. Each key begins with its noun. */
export async function papersOfEvent(input: ArchiveInput): Promise<ArchivePart> {
  const { event, now, locale } = input
  const { snapshot } = await findingStream(event)
  const off = await areasOff()
  const parts = await Promise.all(
    Object.entries(ARCHIVE_PARTS).map(async ([name, archivePart]): Promise<ArchivePart> => {
      const { papers, missing } = await archivePart(input, snapshot)
      // What an area has made is kept also when it is switched off, but nothing of it is missed.
      return {
        papers: papers.map((paper) => ({ ...paper, key: `${name} ${paper.key}` })),
        missing: isNounOff(name, off) ? [] : missing,
      }
    }),
  )
  const early = { sentence: wordsFor(locale, "archive")("gaps.notOver"), href: `/events/${event.id}/meetings` }
  return {
    papers: parts
      .flatMap(({ papers }) => papers)
      .sort((a, b) => PAPER_KINDS.indexOf(a.kind) - PAPER_KINDS.indexOf(b.kind)),
    missing: [...(dayOf(now, event.zone) < event.endsOn ? [early] : []), ...parts.flatMap(({ missing }) => missing)],
  }
}
