import type { RefusedForm } from "@/app/_link/answer-form"
import { gonePage } from "@/app/_link/document"
import type { LinkMode } from "@/lib/core/accounts/schema/link-rights"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { receiptByToken } from "@/lib/core/accounts/store/receipt-links"
import { type UnitReader, unitPage } from "./answers"
import { receiptPage } from "./receipt-page"
import { takePlaces } from "./take-places"

const addressesOf = (link: string): Pick<UnitReader, "home" | "page" | "forms"> => ({
  home: `/p/${link}`,
  page: `/p/${link}/unit`,
  forms: `/p/${link}/forms/`,
})

/** The page has none of the liaison's own notices and changes, so opening it does not count as having seen those. */
export async function personalReader(link: string, mode: LinkMode = "read"): Promise<UnitReader | null> {
  const actor = await delegateByToken(link, "unit", mode)
  if (!actor || !(actor.actsForUnit || actor.isPlaceholder)) return null
  return { actor, eventId: actor.eventId, ...addressesOf(link) }
}

/** The unit's page behind a personal link, which stays the unit's after its last name. */
export async function personalUnitPage(link: string, request: Request, refused?: RefusedForm): Promise<Response> {
  const reader = await personalReader(link)
  if (reader) return unitPage(reader, request, refused)
  const receipt = await receiptByToken(link)
  return receipt ? receiptPage({ ...receipt, ...addressesOf(link) }, request, refused) : gonePage()
}

/** Takes the form of that page. `fields` is asked only for a link that is valid. */
export async function takePersonalPlaces(
  link: string,
  request: Request,
  fields: () => Promise<unknown>,
): Promise<Response> {
  const delegate = await delegateByToken(link, "places", "write")
  const holder = delegate
    ? { actor: delegate, eventId: delegate.eventId }
    : await receiptByToken(link, "places", "write")
  if (!holder) return gonePage()
  const again = (refused: RefusedForm): Promise<Response> => personalUnitPage(link, request, refused)
  return takePlaces({ ...holder, ...addressesOf(link) }, request, await fields(), again)
}
