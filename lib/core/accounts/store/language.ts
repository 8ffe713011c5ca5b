import type { Locale } from "@/lib/kernel/locale"
import { readerLocale } from "@/lib/kernel/office-profile"
import { db, type Tx } from "@/lib/platform/db"

/** Keeps the language a user works in: mails to them are written in it. */
export async function chooseUserLanguage(userId: string, language: Locale): Promise<void> {
  await db().user.updateMany({ where: { id: userId }, data: { language } })
}

/** Stores a person's language with their links of all events. Pages, mails and calendars follow it, and new links inherit it. */
export async function choosePersonLanguage(personId: string, language: Locale): Promise<void> {
  await db().personalLink.updateMany({ where: { participation: { personId } }, data: { language } })
}

/** The same for the holder of a personal link. */
export async function chooseDelegateLanguage(
  { participationId }: { participationId: string },
  language: Locale,
): Promise<void> {
  const place = await db().participation.findUnique({ where: { id: participationId }, select: { personId: true } })
  if (place) await choosePersonLanguage(place.personId, language)
}

/**
 * The languages that the people of an event chose on their own pages: participation id → language, the organisation's for
 * everybody else.
 */
export async function delegateLanguages(tx: Tx, eventId: string): Promise<(participationId: string) => Locale> {
  const links = await tx.personalLink.findMany({
    where: { participation: { eventId }, revokedAt: null, language: { not: null } },
    select: { participationId: true, language: true },
  })
  const chosen = new Map(links.map((link) => [link.participationId, link.language]))
  return (participationId) => readerLocale(chosen.get(participationId))
}

/** The language a person chose last on the page of any event. */
export async function personLanguage(personId: string): Promise<Locale> {
  const link = await db().personalLink.findFirst({
    where: { participation: { personId }, revokedAt: null, language: { not: null } },
    orderBy: [{ lastOpenedAt: { sort: "desc", nulls: "last" } }, { createdAt: "desc" }],
    select: { language: true },
  })
  return readerLocale(link?.language)
}
