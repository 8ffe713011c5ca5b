import type { WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { currentEvents } from "@/lib/core/events/queries/current"
import { answersInUse } from "@/lib/core/office/queries/areas"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { isOfficer, type UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { WAITING } from "@/lib/workflows/nouns/answers/waiting"
import { waiting as erasure } from "@/lib/workflows/privacy/queries/waiting"

/** `event`: the short title of its event, or "". */
export type ListedItem = WaitingItem & { readonly event: string }

const deadlineOf = ({ due }: WaitingItem): number => due?.getTime() ?? Number.MAX_SAFE_INTEGER

/** 等我办理: all that waits for this user, the nearest deadline first. */
export async function waitingFor(actor: UserActor, now: Date, locale: Locale = officeLocale()): Promise<ListedItem[]> {
  const [events, { zone }, user] = await Promise.all([
    isOfficer(actor.role) ? [] : currentEvents(actor, now),
    officeSettingsOf(),
    db().user.findUnique({ where: { id: actor.id }, select: { personId: true } }),
  ])
  const personId = user?.personId ?? null
  const input: WaitingInput = { actor, now, locale, zone, personId, events: new Map(events.map((e) => [e.id, e])) }
  // Retention erases from all nouns, so it is not in their list.
  const lists = await Promise.all([...(await answersInUse(WAITING)), erasure].map((waiting) => waiting(input)))
  return lists
    .flat()
    .map((item) => ({ ...item, event: (item.eventId && input.events.get(item.eventId)?.shortTitle) || "" }))
    .sort((a, b) => Number(b.goesFirst ?? false) - Number(a.goesFirst ?? false) || deadlineOf(a) - deadlineOf(b))
}
