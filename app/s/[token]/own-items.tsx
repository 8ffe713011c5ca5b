import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { holderOfLink, ownCount } from "@/lib/follow-up/follow-up/queries/own"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"

/** The way to the holder's follow-up items, once they have had one. */
export async function ownItemsCard(token: string, link: OpenedLink, locale: Locale) {
  const count = await ownCount(await holderOfLink(link))
  if (count === null) return null
  return (
    <a
      href={`/s/${token}/follow-up`}
      className="block rounded-lg border border-line bg-white px-4 py-3 font-semibold text-blue no-underline"
    >
      {wordsFor(locale, "followUp")("personLines.followUp", { count })}
    </a>
  )
}
