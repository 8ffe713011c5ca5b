import type { ReceiptLink } from "@/lib/core/accounts/store/receipt-links"
import { eventFor } from "@/lib/core/events/queries/access"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Occasion, occasionFor } from "@/lib/session/unit-receipts/queries/unit-page"
import { noticeSenderOf } from "@/lib/workflows/publishing/queries/notice-sender"
import { noticeWording } from "@/lib/workflows/publishing/queries/wording"
import { meetingNoticeWords } from "@/lib/workflows/publishing/rules/meeting-notice"

/** `occasionFor` with a small meeting's notice as it would read now: a unit is not sent every change, such as another chair. */
export async function loadCurrentOccasion(...asked: Parameters<typeof occasionFor>): Promise<Occasion> {
  const occasion = await occasionFor(...asked)
  const { event, notice } = occasion
  if (notice?.kind !== "PUBLISHED" || !isSmallMeeting(event)) return occasion
  const after = (await latestPublished(db(), event.id))?.snapshot
  if (!after) return occasion
  const wording = noticeWording(officeLocale())
  const words = meetingNoticeWords("invited", { before: null, after }, await noticeSenderOf(db(), event), wording)
  return { ...occasion, notice: { ...notice, ...words } }
}

/** What a unit's link is about after its last name. */
export async function loadReceiptOccasion({ eventId, unit }: ReceiptLink, now: Date): Promise<Occasion | null> {
  const access = await eventFor(THE_PROGRAM, eventId)
  if (!access) return null
  const place = { forUnit: unit, NOT: TAKEN_OFF }
  const members = await db().participation.findMany({
    where: { eventId, OR: [place, { standsFor: place }] },
    select: { id: true },
  })
  // Written notices are now for the people themselves, and a larger event's notice only announces a version.
  const found = await loadCurrentOccasion(access.event, { units: [unit], members }, now, "PUBLISHED")
  return isSmallMeeting(access.event) ? found : { ...found, notice: null }
}
