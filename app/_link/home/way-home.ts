import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { standingLinkBehind } from "@/lib/core/directory/queries/standing-links"
import { holderAt } from "@/lib/workflows/personal-page/store"
import { lastingCookie } from "../lasting-cookie"

const HOME_COOKIE = "huiwu_home"

/** By this a phone remembers the standing address that it opened last. It is sent to personal links only. */
export const homeCookie = (address: string): string => lastingCookie(HOME_COOKIE, address.slice("/s/".length), "/p")

/** The home at `standing`, or its page of an earlier event. Null unless it opens the same person's place as the personal link. */
async function sameAt(standing: string, address: string, search: URLSearchParams, now: Date): Promise<string | null> {
  const delegate = await delegateByToken(address.slice("/p/".length))
  if (!delegate) return null
  const { eventId: event, participationId } = delegate
  const opens = async (eventId?: string): Promise<boolean> =>
    (await holderAt(standing, now, eventId))?.places.some((place) => place.participationId === participationId) ?? false
  const isShown = await opens()
  if (!isShown && !(await opens(event))) return null
  const query = `${new URLSearchParams({ ...Object.fromEntries(search), ...(!isShown && { tab: "schedule", event }) })}`
  return query === "" ? standing : `${standing}?${query}`
}

/** Where a personal link leads that belongs to a person's standing link. */
export async function homeBehind(address: string, search: URLSearchParams, now: Date): Promise<string | null> {
  const standing = await standingLinkBehind(address.slice("/p/".length))
  return standing?.isOfPerson ? sameAt(standing.path, address, search, now) : null
}

/** Where any personal link, such as that of a slip, leads on a phone that already knows the person's standing address. */
export async function homeOfPhone(address: string, request: Request, now: Date): Promise<string | null> {
  const search = new URL(request.url).searchParams
  const cookies = (request.headers.get("cookie") ?? "").split(";").map((cookie) => cookie.trim().split("="))
  const token = cookies.find(([name]) => name === HOME_COOKIE)?.[1]
  // The page for leave belongs to the personal link.
  return token && address.startsWith("/p/") && !search.get("leave") ? sameAt(`/s/${token}`, address, search, now) : null
}
