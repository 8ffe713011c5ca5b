import { linkGuard as carAccounts } from "@/lib/cars/car-accounts/queries/links"
import type { LinkGuard } from "@/lib/core/contracts/links"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { linkGuard as suggestions } from "@/lib/deputies/suggestions/queries/own"
import { linkGuard as veterans } from "@/lib/veterans/queries/own"

/** Whose standing link opens something of a noun that not every account may read. */
export const LINK_GUARDS: ByNoun<LinkGuard> = {
  "car-accounts": carAccounts,
  veterans,
  suggestions,
}
