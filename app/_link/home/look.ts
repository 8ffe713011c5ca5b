import { NextResponse } from "next/server"
import { chooseDelegateLanguage, choosePersonLanguage } from "@/lib/core/accounts/store/language"
import { isLocale } from "@/lib/kernel/locale"
import { secureCookies } from "@/lib/platform/base-url"
import { clock } from "@/lib/platform/clock"
import { LOCALE_COOKIE } from "@/lib/platform/locale-cookie"
import { holderAt } from "@/lib/workflows/personal-page/store"
import { isTextSize, SIZE_COOKIE } from "../text-size"

const BELOW_LINK = /^\/[\w/?=&-]{1,200}$/

/** Addresses that only take forms. The question for a phone's digits is shown at them. */
const POST_ONLY = /^\/forms\/|\/(?:bus|read|copies)$/

/** The page below `address` on which the switch was pressed; "" for any other. */
function referringPage(address: string, request: Request): string {
  const referer = request.headers.get("referer") ?? ""
  if (!URL.canParse(referer)) return ""
  const { pathname, search } = new URL(referer)
  const below = pathname.slice(address.length)
  return `${pathname}/`.startsWith(`${address}/`) && !POST_ONLY.test(below) ? below + search : ""
}

/** Stores the text size or language chosen by a plain link (?size= or ?language=) and returns to the home at `address`, or to `back` below it. The language switch returns to its own page. */
export async function chooseLook(address: string, request: Request): Promise<Response> {
  const asked = new URL(request.url).searchParams
  const [back = asked.has("language") ? referringPage(address, request) : ""] =
    BELOW_LINK.exec(asked.get("back") ?? "") ?? []
  const response = new NextResponse(null, { status: 303, headers: { Location: address + back } })
  const keep = { maxAge: 365 * 86_400, sameSite: "lax", httpOnly: true, secure: secureCookies(), path: "/" } as const
  const size = asked.get("size")
  const language = asked.get("language")
  if (isLocale(language)) {
    response.cookies.set(LOCALE_COOKIE, language, keep)
    const holder = await holderAt(address, clock.now())
    const place = holder?.places[0] ?? holder?.taskPlaces[0]
    if (holder?.standing?.personId) await choosePersonLanguage(holder.standing.personId, language)
    else if (place) await chooseDelegateLanguage(place, language)
  }
  if (isTextSize(size)) response.cookies.set(SIZE_COOKIE, size, keep)
  return response
}
