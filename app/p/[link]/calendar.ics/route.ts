import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { loadBranding } from "@/lib/core/branding/queries"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { disposition } from "@/lib/kernel/download-name"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { withPublishedDetails } from "@/lib/session/itineraries/queries/feeds/details"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { calendarOf, withEventAddress } from "@/lib/session/itineraries/templates/calendar"
import { loadOwnCalendar } from "@/lib/workflows/personal-page/queries/schedule"

/** The delegate's calendar of the published version: to import once or to subscribe to. */
export const GET = route({}, async (_request: Request, { params }: { params: Promise<{ link: string }> }) => {
  const { link } = await params
  const delegate = await delegateByToken(link, "calendar")
  const own = delegate && (await loadOwnCalendar(delegate.participationId, delegate.language, clock.now()))
  const part = delegate && (await ownPart(delegate, undefined, own?.sessions))
  if (!delegate || !part) return new Response(null, { status: 404 })
  const t = wordsFor(delegate.language, "delegate")
  const origin = await loadLinkAddress()
  const { address } = await loadBranding(part.event)
  const text = calendarOf({
    alarmMinutes: part.event.settings.notices.alarmMinutes,
    participationId: delegate.participationId,
    entries: await withPublishedDetails(part.event.id, withEventAddress(part.entries, address)),
    shifts: own?.entries,
    publishedAt: part.version?.publishedAt ?? new Date(0),
    url: origin ? `${origin}/p/${link}` : undefined,
    words: {
      calendarName: t("calendarName", { name: part.name, event: part.event.shortTitle }),
      ...entryWords(delegate.language),
    },
  })
  return new Response(text, {
    headers: {
      "Content-Type": "text/calendar; charset=utf-8",
      "Content-Disposition": disposition("huiwu.ics", "attachment", "huiwu"),
      "Cache-Control": "private, no-store",
    },
  })
})
