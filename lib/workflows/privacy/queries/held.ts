import type { CopyContext, CopyLine } from "@/lib/core/contracts/personal-copy"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import type { DelegateActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { stampOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { PERSONAL_COPIES } from "@/lib/workflows/nouns/answers/personal-copy"
import { NOUNS } from "@/lib/workflows/nouns/list"
import type { HandedOutCopy } from "../schema"
import { declaredLines } from "./declared-lines"
import { handOutsAbout } from "./hand-outs"
import type { WholePerson } from "./person"

async function contextOf({ personId, participations }: WholePerson, locale: Locale): Promise<CopyContext> {
  const t = wordsFor(locale, "privacy")
  const office = await officeSettingsOf()
  const ids = participations.map(({ id }) => id)
  const places = await db().participation.findMany({
    where: { id: { in: ids } },
    select: { id: true, eventId: true, event: { select: { zone: true } } },
  })
  const zones = new Map(places.flatMap(({ id, eventId, event }) => [id, eventId].map((key) => [key, event.zone])))
  return {
    personId,
    participations,
    ids,
    t,
    locale,
    stamp: (at, eventOrPlace) => stampOf(at, zones.get(eventOrPlace ?? "") ?? office.zone),
    joined: (...parts) => parts.filter(Boolean).join(t("values.comma")),
  }
}

/**
 * Everything the product keeps about a person, as lines to read, with their details first. `copyText`: a file or print in words.
 * Callers check permissions (wholePersonFor).
 */
export async function heldAbout(
  person: WholePerson,
  locale: Locale,
  copyText: (copy: HandedOutCopy) => string,
): Promise<CopyLine[]> {
  const context = await contextOf(person, locale)
  const { t, ids, stamp } = context
  const worded = new Map(Object.values(PERSONAL_COPIES).flatMap((copy) => Object.entries(copy)))
  const parts = NOUNS.flatMap(({ name: noun, tables = {} }) =>
    Object.entries(tables).map(([name, table]) =>
      worded.has(name) ? (worded.get(name)?.(context) ?? []) : declaredLines(noun, name, table, context),
    ),
  )
  const sections = groupedBy((await Promise.all(parts)).flat(), ([section]) => section)
  const details = sections.get(t("sections.details")) ?? []
  // A personal link has no person id, and shows only its own event.
  const isShown = ({ eventId }: HandedOutCopy): boolean =>
    person.personId !== "" || person.participations.some((place) => place.eventId === eventId)
  const copies = (await handOutsAbout([person.personId, ...ids]))
    .filter(isShown)
    .map((copy): CopyLine => [t("sections.copies"), stamp(copy.at, copy.eventId), `${copy.who} ${copyText(copy)}`])
  return [...details, ...[...sections.values()].filter((lines) => lines !== details).flat(), ...copies]
}

/**
 * The same for the delegate behind a personal link: what belongs to this event only, and the phone masked, because a link can
 * reach others.
 */
export async function heldForDelegate(
  { participationId, eventId, name }: DelegateActor,
  locale: Locale,
  copyText: (copy: HandedOutCopy) => string,
): Promise<CopyLine[]> {
  const phone = wordsFor(locale, "people")("fields.phone")
  const person = { personId: "", name, participations: [{ id: participationId, eventId }] }
  const lines = await heldAbout(person, locale, copyText)
  return lines.map((line) => (line[1] === phone ? [line[0], phone, maskedPhone(line[2])] : line))
}
