import { emptyShell } from "@/app/offline-route"
import { OWN_PAGE_FILES } from "@/lib/generated/own-page"
import { isLocale } from "@/lib/kernel/locale"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"

/** The page of a device at a door. Its language stands in its address, because browsers keep it. */
export const GET = route({}, async (request: Request) => {
  const locale = new URL(request.url).searchParams.get("lang")
  if (!isLocale(locale))
    return new Response(null, { status: 303, headers: { location: `/check-in?lang=${await currentLocale()}` } })
  const title = wordsFor(locale, "checkIn")("title")
  return emptyShell({ locale, title, page: "door", words: ["checkIn", "register"], bundle: OWN_PAGE_FILES.checkIn })
})
