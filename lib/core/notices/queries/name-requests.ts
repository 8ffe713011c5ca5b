import { AWAITS_NAME } from "@/lib/core/people/queries/placeholders"
import type { Locale } from "@/lib/kernel/locale"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** `request`: the sentence to the unit. `wanted`: its entry in the list for a group. Undefined for a person. */
export type NameRequests = (participationId: string, locale: Locale) => { request: string; wanted: string } | undefined

/** Words whom each unit that owes a name is asked for. Callers check permissions. */
export async function loadNameRequests(tx: Tx, eventId: string): Promise<NameRequests> {
  const places = await tx.participation.findMany({
    where: { eventId, ...AWAITS_NAME },
    select: { id: true, person: true },
  })
  return (id, locale) => {
    const { unit, post } = places.find((place) => place.id === id)?.person ?? {}
    if (!unit) return undefined
    const values = { unit, count: places.filter(({ person }) => person.unit === unit).length, post: post || "none" }
    const t = wordsFor(locale, "notices")
    return { request: t("askForNames", values), wanted: t("namesWanted", values) }
  }
}
