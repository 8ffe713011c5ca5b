import type { Translator } from "next-intl"
import type { Participant } from "@/lib/core/people/schema"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import type { Shuttle } from "../schema"
import { clashingRides, lackingBus, leftAtVenue } from "./shuttles"
import { partiesText } from "./words"

type Wording = { readonly t: Translator<"buses">; readonly people: Translator<"people">; readonly locale: Locale }

/** Those who need a bus there or back and have none, and rides that one bus cannot drive, as gaps of the papers that say who rides which. */
export function busGaps(
  eventId: string,
  { shuttles, coming }: Readonly<Record<"shuttles" | "coming", readonly Shuttle[]>>,
  participants: readonly Participant[],
  { t, people, locale }: Wording,
): PaperGap[] {
  const lacking = lackingBus(coming)
  const clashing = [...new Set(clashingRides(coming).map(({ meeting }) => meeting.title))]
  const stayedFor = new Set(coming.flatMap(({ stayingOn }) => [...stayingOn.values()].map(({ id }) => id)))
  const left = [...leftAtVenue(shuttles).keys()].filter(({ id }) => stayedFor.has(id))
  const noWayBack = [...new Set(left.map(({ title }) => title))]
  const parties = partiesText(lacking, participants, people, locale)
  return [
    ...(lacking.length > 0 ? [t("paper.gap", { count: lacking.length, parties })] : []),
    ...(clashing.length > 0 ? [t("paper.clash", { meetings: listed(clashing, locale) })] : []),
    ...(noWayBack.length > 0 ? [t("paper.noBusBack", { meetings: listed(noWayBack, locale) })] : []),
  ].map((sentence) => ({ sentence, href: `/events/${eventId}/buses` }))
}
