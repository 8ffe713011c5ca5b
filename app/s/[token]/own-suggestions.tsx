import type { ReactNode } from "react"
import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { authorOfStandingLink, ownWaiting } from "@/lib/deputies/suggestions/queries/own"
import type { Locale } from "@/lib/kernel/locale"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"

/** A deputy's way to their motions and suggestions, with what waits there. */
export async function ownSuggestionsCard(token: string, link: OpenedLink, locale: Locale): Promise<ReactNode> {
  const author = await authorOfStandingLink(link)
  if (!author) return null
  const t = wordsFor(locale, "suggestions")
  const waiting = await ownWaiting(author, clock.now())
  return (
    <a href={`/s/${token}/suggestions`} className="block rounded-lg border border-line bg-white px-4 py-3 no-underline">
      <span className="block font-semibold text-blue">{t("title")}</span>
      {(["toSign", "sentBack"] as const)
        .filter((what) => waiting[what] > 0)
        .map((what) => (
          <span key={what} className="block text-amber">
            {t(`personLines.${what}`, { count: waiting[what] })}
          </span>
        ))}
    </a>
  )
}
