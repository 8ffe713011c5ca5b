import { liveLinks as accounts } from "@/lib/core/accounts/store/live-links"
import type { LinkSource } from "@/lib/core/contracts/links"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { liveLinks as attendance } from "@/lib/day/attendance/store/devices"
import { liveLinks as neighbours } from "@/lib/integration/neighbours/store/live-links"
import { liveLinks as screens } from "@/lib/integration/screens/store"

/** What lets somebody in without an account, beside standing links. A link keeps working while its area is off, so all are asked. */
export const LINK_SOURCES: ByNoun<LinkSource> = {
  accounts,
  neighbours,
  attendance,
  screens,
}
