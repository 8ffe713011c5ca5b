import "../../fonts/web-fonts"
import type { Metadata } from "next"
import { notFound } from "next/navigation"
import type { Translator } from "next-intl"
import { getLocale, getTranslations } from "next-intl/server"
import { DoorFace } from "@/components/schedule/bookings/door-face"
import { feedByToken } from "@/lib/core/accounts/store/feed-links"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import { clock } from "@/lib/platform/clock"
import { doorView } from "@/lib/schedule/bookings/queries/door"
import { doorAction } from "./actions"

export const metadata: Metadata = { referrer: "same-origin", robots: { index: false, follow: false } }

const REFRESH_SECONDS = 30

/**
 * The page at a room's door: the current and the next entry, and until when the room is free. Reloads every 30 seconds,
 * also without scripts.
 */
export default async function DoorPage({
  params,
  searchParams,
}: {
  params: Promise<{ token: string }>
  searchParams: Promise<{ said?: string; refused?: string }>
}) {
  const [{ token }, { said, refused }] = await Promise.all([params, searchParams])
  const feed = await feedByToken(token, "door")
  const view = feed ? await doorView(feed.subjectId, clock.now()) : null
  if (!view) notFound()
  const [locale, t, words] = await Promise.all([getLocale(), getTranslations("bookings"), getTranslations("refusals")])
  const message =
    said === "arrive" || said === "extend"
      ? { good: true, text: t(`door.said.${said}`) }
      : refused
        ? {
            good: false,
            text: refused === "room_taken" ? t("door.taken") : doorRefusal(refused, words, t("door.refused")),
          }
        : null
  return (
    <>
      <meta httpEquiv="refresh" content={`${REFRESH_SECONDS};url=/door/${token}`} />
      <DoorFace view={view} token={token} locale={locale as Locale} message={message} action={doorAction} />
    </>
  )
}

/** Refusals without data have a fixed text. */
function doorRefusal(code: string, words: Translator<"refusals">, other: string): string {
  return ["booking_over", "extended_already", "no_such_booking"].includes(code) && words.has(code)
    ? messageOfData(words, code)
    : other
}
