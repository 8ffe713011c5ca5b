import { writeAudits } from "@/lib/core/audit/store"
import type { LinkEnding } from "@/lib/core/contracts/links"
import { officeDay } from "@/lib/core/directory/queries/today"
import { endAllLinksOf } from "@/lib/core/directory/store/standing-links"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { NO_GUEST } from "@/lib/core/people/queries/joinable"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { EndedLinks } from "../schema"
import { forgetPhones } from "./check"

/** Tells these persons that their address is a new one, if messages have links. Returns the names of those whom no channel reaches. */
export async function tellNewAddress(
  tx: Tx,
  personIds: readonly string[],
  now: Date,
  event?: { readonly id: string; readonly title: string },
): Promise<string[]> {
  if (!(await loadLinkAddress(tx))) return []
  const words = (locale: Locale) => {
    const t = wordsFor(locale, "links")
    return { title: t("message.title"), body: t("message.body"), lines: [] }
  }
  const topic = event?.title ?? wordsFor(officeLocale(), "links")("message.topic")
  return tellPersons(tx, { noun: "links", topic, personIds, words, eventId: event?.id }, now)
}

/** Slips and badges carry an event's own link, never one to which a standing link has led. */
async function printedFor(tx: Tx, personIds: string[], { actor, now }: LinkEnding): Promise<EndedLinks["reprint"]> {
  const event = { id: { not: OFFICE_ID }, archivedAt: null, endsOn: { gte: await officeDay(now, tx) } }
  const places = await tx.participation.findMany({
    where: { personId: { in: personIds }, event, links: { some: { revokedAt: null, standingLinkId: null } } },
    select: { eventId: true, person: { select: { name: true } } },
    orderBy: { id: "asc" },
  })
  const seen = await tx.event.findMany({
    where: { AND: [visibleEvents(actor), { id: { in: places.map(({ eventId }) => eventId) } }] },
    select: { id: true, title: true },
  })
  const titles = new Map(seen.map(({ id, title }) => [id, title]))
  return places.map(({ eventId, person }) => ({ holder: person.name, event: titles.get(eventId) ?? null }))
}

/** Ends all the addresses and known phones of these persons. With `renew`, each is sent one new address. Callers check the right. */
export async function endAllOf(tx: Tx, personIds: string[], ending: LinkEnding): Promise<EndedLinks> {
  const { actor, renew, now } = ending
  const where = { id: { in: personIds } }
  const reprint = renew ? await printedFor(tx, personIds, ending) : []
  const count = await endAllLinksOf(tx, personIds, ending)
  await forgetPhones(tx, personIds)
  const action = renew ? "links.replace_all" : "links.revoke_all"
  const persons = await tx.person.findMany({ where, select: { id: true, name: true } })
  await writeAudits(
    tx,
    actor,
    persons.map(({ id, name }) => ({ action, subject: { kind: "person", id, title: name } })),
  )
  if (!renew) return { count, reprint, unreached: [], byHand: [] }
  // No message goes to the guests of visits.
  const guests = await tx.person.findMany({ where: { ...where, NOT: NO_GUEST }, select: { name: true } })
  const unreached = [...(await tellNewAddress(tx, personIds, now)), ...guests.map(({ name }) => name)]
  return { count, reprint, unreached, byHand: [] }
}
