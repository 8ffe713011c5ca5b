import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { signerOfLink, unitOfLink } from "@/lib/deputies/replies/queries/access"
import { countOwnHandlings } from "@/lib/deputies/replies/queries/own"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"

/** The way to what a unit has been handed, or to the replies to a person's items. Nothing while there are none. */
export async function ownRepliesCard(token: string, link: OpenedLink, locale: Locale) {
  const holder = (await signerOfLink(link)) ?? (await unitOfLink(link))
  const { all, waiting } = holder ? await countOwnHandlings(holder) : { all: 0, waiting: 0 }
  if (all === 0) return null
  const t = wordsFor(locale, "replies")
  const page = link.personId ? "replies" : "handling"
  return (
    <a href={`/s/${token}/${page}`} className="block rounded-lg border border-line bg-white px-4 py-3 no-underline">
      <span className="block font-semibold text-blue">{t(`link.${page}`)}</span>
      <span className="text-ink-2">{t("link.counts", { page, all, waiting })}</span>
    </a>
  )
}
