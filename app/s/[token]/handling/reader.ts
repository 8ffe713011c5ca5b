import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { unitOfLink } from "@/lib/deputies/replies/queries/access"
import type { UnitActor } from "@/lib/deputies/replies/schema/handling"

/** The unit whose page it is, and the address of its link. */
export type UnitReader = { readonly unit: UnitActor; readonly home: string }

/** Null unless the token is that of a unit's standing link. */
export async function unitReader(token: string): Promise<UnitReader | null> {
  const link = await standingLinkByToken(token, "handling")
  const unit = link && (await unitOfLink(link))
  return unit && { unit, home: `/s/${token}` }
}
