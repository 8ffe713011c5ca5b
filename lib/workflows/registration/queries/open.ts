import { openChannels } from "@/lib/core/channels/queries"
import { eventFor } from "@/lib/core/events/queries/access"
import { isArchived, isCalledOff } from "@/lib/core/events/queries/closed"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { loadDemand } from "@/lib/core/guest-list/queries/attendees"
import { loadBlankForm } from "@/lib/core/guest-list/queries/own"
import { formOfStranger } from "@/lib/core/guest-list/rules/own"
import type { OwnForm, ShownForm } from "@/lib/core/guest-list/schema/own"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { loadPublishedOptions } from "@/lib/session/itineraries/queries/published-options"

/** The address with which the link in a confirmation mail begins. Null if no such mail can be sent. */
export const loadMailedAddress = async (tx: Tx): Promise<string | null> =>
  (await openChannels(tx)).has("mail") ? loadLinkAddress(tx) : null

/** The reply form as somebody gets it who is not on the list. */
export const loadStrangersForm = async (tx: Tx, event: EventHead, now: Date): Promise<OwnForm> =>
  formOfStranger(await loadBlankForm(tx, event, await loadPublishedOptions(tx, event.id), now))

export type OpenedLink = { readonly event: EventHead; readonly needsApproval: boolean; readonly privacyNote: string }

/** Null for an address that opens nothing. */
export async function openRegistrationLink(tx: Tx, key: string): Promise<OpenedLink | null> {
  const link = await tx.registrationLink.findFirst({ where: { key, isOn: true } })
  const event = link && (await eventFor(THE_PROGRAM, link.eventId, tx))?.event
  if (!link || !event || !hasGuestList(event)) return null
  if ((await isArchived(event.id, tx)) || (await isCalledOff(event.id, tx))) return null
  return { event, needsApproval: link.needsApproval, privacyNote: link.privacyNote }
}

export type RegistrationPage = OpenedLink & ShownForm & { readonly isByMail: boolean }

/** What anybody with the address may see: the event's details, its questions and the places left. It names nobody. */
export async function loadRegistrationPage(key: string, now: Date): Promise<RegistrationPage | null> {
  const link = await openRegistrationLink(db(), key)
  if (!link) return null
  return {
    ...link,
    ...(await loadStrangersForm(db(), link.event, now)),
    demands: await loadDemand(db(), link.event.id, true),
    needs: new Map(),
    isByMail: (await loadMailedAddress(db())) !== null,
  }
}
