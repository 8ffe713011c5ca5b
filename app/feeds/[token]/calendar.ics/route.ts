import { createHash } from "node:crypto"
import { getLocale } from "next-intl/server"
import type { FeedSubject } from "@/lib/accounts/schema/feeds"
import { feedByToken } from "@/lib/accounts/store/feed-links"
import { entryWords } from "@/lib/itineraries/queries/calendar-words"
import { eventFeed } from "@/lib/itineraries/queries/feeds/event"
import { personFeed } from "@/lib/itineraries/queries/feeds/person"
import { roomFeed } from "@/lib/itineraries/queries/feeds/room"
import { type Feed, feedText } from "@/lib/itineraries/templates/feeds"
import type { Locale } from "@/lib/kernel/locale"
import { kindLabels } from "@/lib/meetings/queries/kind-labels"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"

/** The link of a door opens its page, not a calendar. */
function read({ kind, subjectId }: FeedSubject): Promise<Feed | null> {
  if (kind === "EVENT") return eventFeed(subjectId)
  if (kind === "PERSON") return personFeed(subjectId)
  return kind === "ROOM" ? roomFeed(subjectId, clock.now()) : Promise.resolve(null)
}

const matches = (asked: string | null, tag: string): boolean =>
  (asked ?? "").split(",").some((candidate) => candidate.trim().replace(/^W\//, "") === tag || candidate.trim() === "*")

/**
 * The calendar of a feed link. Unknown, revoked and deleted ones get the same answer. Returns 304 when nothing has
 * changed.
 */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ token: string }> }) => {
  const link = await feedByToken((await params).token)
  const feed = link && (await read(link))
  if (!feed) return new Response(null, { status: 404 })
  const locale = feed.kind === "PERSON" ? feed.language : ((await getLocale()) as Locale)
  const t = wordsFor(locale, "exchange")
  const text = feedText(feed, {
    calendarName: (title) => t(`feeds.names.${feed.kind}`, { title }),
    taken: t("feeds.taken"),
    kinds: await kindLabels(locale),
    ...entryWords(locale),
  })
  const tag = `"${createHash("sha256").update(text).digest("base64url")}"`
  const headers = { ETag: tag, "Cache-Control": "private, no-cache", "X-Robots-Tag": "noindex" }
  if (matches(request.headers.get("if-none-match"), tag)) return new Response(null, { status: 304, headers })
  return new Response(text, { headers: { ...headers, "Content-Type": "text/calendar; charset=utf-8" } })
})
