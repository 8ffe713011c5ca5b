import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Arrangements } from "@/lib/session/itineraries/rules/arrangements"
import type { Summary } from "@/lib/session/itineraries/rules/summary"

const nightsOf = ({ at, until }: Arrangement): string => `${at} ${until}`

/** The hotels and the usual nights. What is left is a person's room, with their nights if those differ. */
export function staysOverview(present: Arrangements): Summary {
  const stays = [...present.values()].flat()
  const byNights = [...groupedBy(stays, nightsOf).values()].sort((a, b) => b.length - a.length)
  const usual = byNights[0]?.[0]
  if (!usual) return { lines: [], leftOf: () => [] }
  const list = [...new Set(stays.map(({ sentence }) => String(sentence.values.hotel)))]
  const values = { ...usual.sentence.values, hotels: { list }, except: String(byNights.length > 1) }
  const roomOf = (stay: Arrangement): Sentence => ({
    key: "mail.ownRoom",
    values: { ...stay.sentence.values, usual: String(nightsOf(stay) === nightsOf(usual)) },
  })
  return { lines: [[{ key: "mail.firstStays", values }]], leftOf: (own) => own.map(roomOf) }
}
