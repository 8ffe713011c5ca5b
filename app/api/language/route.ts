import { NextResponse } from "next/server"
import { chooseUserLanguage } from "@/lib/core/accounts/store/language"
import { isLocale } from "@/lib/kernel/locale"
import { signedInUser } from "@/lib/platform/auth"
import { secureCookies } from "@/lib/platform/base-url"
import { isDatabaseAway } from "@/lib/platform/database-presence"
import { LOCALE_COOKIE } from "@/lib/platform/locale-cookie"
import { route } from "@/lib/platform/route"

/** Sets the visitor's language (for a user that of their mails too) and sends them back where they came from (only the path of the referring page is used). */
export const POST = route({ writes: true, bytes: 1_000 }, async (request: Request) => {
  const locale = (await request.formData().catch(() => null))?.get("locale")
  let back = "/"
  try {
    const from = new URL(request.headers.get("referer") ?? "")
    if (from.host === request.headers.get("host")) back = `${from.pathname}${from.search}`
  } catch {
    back = "/"
  }
  const response = new NextResponse(null, { status: 303, headers: { Location: back.startsWith("//") ? "/" : back } })
  if (isLocale(locale)) {
    response.cookies.set(LOCALE_COOKIE, locale, {
      path: "/",
      maxAge: 365 * 86_400,
      sameSite: "lax",
      httpOnly: true,
      secure: secureCookies(),
    })
    const user = (await isDatabaseAway()) ? null : await signedInUser()
    if (user) await chooseUserLanguage(user.id, locale)
  }
  return response
})
