import { linkMay } from "@/lib/core/accounts/schema/link-rights"
import { openChannels } from "@/lib/core/channels/queries"
import { eventFor } from "@/lib/core/events/queries/access"
import { isArchived, isCalledOff } from "@/lib/core/events/queries/closed"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { countComing, loadDemand } from "@/lib/core/guest-list/queries/attendees"
import { loadBlankForm } from "@/lib/core/guest-list/queries/own"
import { formOfStranger } from "@/lib/core/guest-list/rules/own"
import type { OwnForm, ShownForm } from "@/lib/core/guest-list/schema/own"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Registration } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { loadPublishedOptions } from "@/lib/session/itineraries/queries/published-options"
import { findByToken } from "./entries"

/** The address with which the link in a confirmation mail begins. Null if no such mail can be sent. */
export const loadMailedAddress = async (tx: Tx): Promise<string | null> =>
  (await openChannels(tx)).has("mail") ? loadLinkAddress(tx) : null

/** The reply form as somebody gets it who is not on the list. */
export const loadStrangersForm = async (tx: Tx, event: EventHead, now: Date): Promise<OwnForm> =>
  formOfStranger(await loadBlankForm(tx, event, await loadPublishedOptions(event.id, tx), now))

export type OpenedLink = { readonly event: EventHead; readonly needsApproval: boolean; readonly privacyNote: string }

/** Null for an address that opens nothing. */
export async function openRegistrationLink(tx: Tx, key: string): Promise<OpenedLink | null> {
  if (!linkMay("registration", "registration", "write")) return null
  const link = await tx.registrationLink.findFirst({ where: { key, isOn: true } })
  const event = link && (await eventFor(THE_PROGRAM, link.eventId, tx))?.event
  if (!link || !event || !hasGuestList(event)) return null
  if ((await isArchived(event.id, tx)) || (await isCalledOff(event.id, tx))) return null
  return { event, needsApproval: link.needsApproval, privacyNote: link.privacyNote }
}

export type RegistrationPage = OpenedLink & ShownForm & { readonly isByMail: boolean; readonly isFull: boolean }

/** What anybody with the address may see: the event's details, its questions and the places left. It names nobody. */
export async function loadRegistrationPage(key: string, now: Date): Promise<RegistrationPage | null> {
  const link = await openRegistrationLink(db(), key)
  if (!link) return null
  const form = await loadStrangersForm(db(), link.event, now)
  const { places } = form.form
  return {
    ...link,
    ...form,
    isFull: places !== null && (await countComing(db(), link.event.id)) >= places,
    demands: await loadDemand(db(), link.event.id, true),
    needs: new Map(),
    isByMail: (await loadMailedAddress(db())) !== null,
  }
}

/** What the link of a confirmation mail opens. Null if the link is off; without `entry` the token is wrong or has expired. */
export async function loadConfirmationPage(
  key: string,
  token: string,
  now: Date,
): Promise<{ event: EventHead; entry: Registration | null } | null> {
  const link = await openRegistrationLink(db(), key)
  return link && { event: link.event, entry: await findByToken(db(), link.event.id, token, now) }
}
