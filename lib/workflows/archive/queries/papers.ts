import { type ArchiveInput, type ArchivePart, PAPER_KINDS } from "@/lib/core/contracts/archive"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { ARCHIVE_PARTS } from "@/lib/workflows/nouns/answers/archive"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"

/** What all nouns have for an event's archive, in the order of the catalogue. Each key begins with its noun. */
export async function papersOfEvent(input: ArchiveInput): Promise<ArchivePart> {
  const { event, now, locale } = input
  const { snapshot } = await findingStream(event)
  const parts = await Promise.all(
    Object.entries(ARCHIVE_PARTS).map(async ([name, archivePart]): Promise<ArchivePart> => {
      const { papers, missing } = await archivePart(input, snapshot)
      return { papers: papers.map((paper) => ({ ...paper, key: `${name} ${paper.key}` })), missing }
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
