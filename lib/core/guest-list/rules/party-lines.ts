import { listed } from "@/lib/kernel/listed"
import type { PartyMember } from "../schema/own"
import type { Words } from "./words"

/** After somebody's no to the whole event: who is no longer expected, and whose place stands. Empty without a party. */
export function declinedPartyLines(name: string, party: readonly PartyMember[], { t, locale }: Words): string[] {
  if (party.length === 0) return []
  const away = party.filter(({ hasDeclined, isGuest, isAnsweredFor }) => hasDeclined && (isGuest || isAnsweredFor))
  const staying = party.filter(({ hasDeclined }) => !hasDeclined).map((member) => member.name)
  return [
    t("told.partyAway", { names: listed([name, ...away.map((member) => member.name)], locale) }),
    ...(staying.length > 0 ? [t("told.partyStays", { names: listed(staying, locale) })] : []),
  ]
}
