import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { loadAttachments } from "@/lib/day/materials/queries/attachments"
import { attachmentLine, attachmentsByMeeting } from "@/lib/day/materials/rules/attachments"
import type { Locale } from "@/lib/kernel/locale"
import type { Tx } from "@/lib/platform/db"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/** One line for each meeting with files: all of them, or those that one of `readerIds` may download. */
type AttachmentLines = (plan: PlanSnapshot, locale: Locale, readerIds?: readonly string[]) => string[]

/**
 * Names the files in a first notice. They are not part of the published plan, so a notice names those that exist when it is worded.
 * `noticeId`: only those that are older than this notice. Ids are in the order of time.
 */
export async function loadAttachmentLines(tx: Tx, eventId: string, noticeId?: string): Promise<AttachmentLines> {
  const all = (await loadAttachments(tx, eventId)).filter(({ id }) => !noticeId || id < noticeId)
  const wording = perLanguage((locale) => ({ locale, t: wordsFor(locale, "materials") }))
  return (plan, locale, readerIds) =>
    attachmentsByMeeting(plan, all, readerIds).map((own) =>
      attachmentLine(own, wording(locale), plan.meetings.length > 1),
    )
}

/**
 * The lines about files for those of these people who have never opened a personal page. A group's text has no link, so it
 * does not get them to the files. Callers check permissions.
 */
export async function loadFilesOutOfReach(
  { tx, event, plan }: PublishedReading,
  ids: readonly string[],
): Promise<Map<string, (locale: Locale) => string[]>> {
  const linesOf = ids.length > 0 ? await loadAttachmentLines(tx, event.id) : () => []
  const readerIds = ids.filter((id) => linesOf(plan, "en", [id]).length > 0)
  if (readerIds.length === 0 || (await loadLinkAddress(tx)) === null) return new Map()
  const hasOpened = { links: { some: { lastOpenedAt: { not: null }, standingLinkId: { not: null }, revokedAt: null } } }
  const strangers = await tx.participation.findMany({
    where: { id: { in: readerIds }, person: { isPlaceholder: false, participations: { none: hasOpened } } },
    select: { id: true },
  })
  return new Map(strangers.map(({ id }) => [id, (locale) => linesOf(plan, locale, [id])]))
}
