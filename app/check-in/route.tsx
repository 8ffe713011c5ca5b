import { OWN_PAGE_FILES } from "@/lib/generated/own-page"
import { isLocale } from "@/lib/kernel/locale"
import { pick } from "@/lib/kernel/pick"
import { currentLocale } from "@/lib/platform/i18n"
import { messagesOf, wordsFor } from "@/lib/platform/messages"
import { pagePolicy, policyHeaders } from "@/lib/platform/page-policy"
import { route } from "@/lib/platform/route"

/**
 * The page of a device at a door. It holds no data, and its language stands in its address, so browsers may keep it: on plain
 * http that is the only way to open it again without a network.
 */
export const GET = route({}, async (request: Request) => {
  const locale = new URL(request.url).searchParams.get("lang")
  if (!isLocale(locale))
    return new Response(null, { status: 303, headers: { location: `/check-in?lang=${await currentLocale()}` } })
  const { renderToStaticMarkup } = await import("react-dom/server")
  const { checkIn, rareFont } = OWN_PAGE_FILES
  const t = wordsFor(locale, "checkIn")
  const words = JSON.stringify(pick(messagesOf(locale), ["checkIn", "register"]))
  const html = renderToStaticMarkup(
    <html lang={locale}>
      <head>
        <meta charSet="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="robots" content="noindex, nofollow" />
        <title>{t("title")}</title>
        <link rel="icon" href="/icon.svg" />
        <link rel="stylesheet" href={checkIn.styles} />
        <script type="module" src={checkIn.script} />
      </head>
      <body>
        <noscript>{t("needsScripts")}</noscript>
        <div
          id="door"
          data-words={words}
          data-files={JSON.stringify([...checkIn.all, rareFont])}
          data-rare-font={rareFont}
        />
      </body>
    </html>,
  )
  const headers = {
    ...policyHeaders(pagePolicy(["'wasm-unsafe-eval'"])),
    "Content-Type": "text/html; charset=utf-8",
    "Cache-Control": "private, max-age=43200",
  }
  return new Response(`<!DOCTYPE html>${html}`, { headers })
})
