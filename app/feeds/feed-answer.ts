import { createHash } from "node:crypto"
import { getLocale } from "next-intl/server"
import { kindLabels } from "@/lib/core/meetings/queries/kind-labels"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { type Feed, feedText } from "@/lib/session/itineraries/templates/feeds"

export const hasTag = (asked: string | null, tag: string): boolean =>
  (asked ?? "").split(",").some((candidate) => candidate.trim().replace(/^W\//, "") === tag || candidate.trim() === "*")

/** A calendar as an answer: 304 when nothing has changed, 404 when there is none. */
export async function feedAnswer(request: Request, feed: Feed | null): Promise<Response> {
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
  if (hasTag(request.headers.get("if-none-match"), tag)) return new Response(null, { status: 304, headers })
  return new Response(text, { headers: { ...headers, "Content-Type": "text/calendar; charset=utf-8" } })
}
