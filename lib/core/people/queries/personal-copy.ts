import type { CopyContext, CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { fieldLabel } from "../rules/field-label"
import { fieldText } from "../rules/field-text"
import { FIELD_NAMES, fieldOf } from "../schema/fields"
import { formerPosts } from "../schema/former-posts"
import { keptInEvent, keptOfPersons } from "./kept-columns"
import { listedPeopleToday } from "./participants"

/** The person's own fields once, then those of each event. */
async function detailsOf({ personId, participations, t, locale }: CopyContext): Promise<CopyLine[]> {
  const people = wordsFor(locale, "people")
  const events = await db().event.findMany({
    where: { id: { in: participations.map(({ eventId }) => eventId) } },
    select: { id: true, shortTitle: true, kind: true, settings: true },
  })
  const ofPerson = (await keptOfPersons(db(), [personId])).get(personId) ?? []
  const lines: CopyLine[] = []
  for (const [index, { id, eventId }] of participations.entries()) {
    const [listed] = await listedPeopleToday(eventId, db(), [id])
    const event = events.find((found) => found.id === eventId)
    if (!listed || !event) continue
    const assembly = assemblyOf({ kind: event.kind, settings: eventSettings.parse(event.settings) })
    for (const field of FIELD_NAMES) {
      const own = fieldOf(field).owner === "person"
      const text = fieldText(field, listed[field], people)
      if (text === "" || (own && index > 0)) continue
      const section = own ? t("sections.details") : `${t("sections.events")} ${event.shortTitle}`
      lines.push([section, fieldLabel(field, assembly, people), text])
    }
    for (const { heading, text } of (await keptInEvent(db(), eventId)).get(listed.personId) ?? [])
      lines.push([`${t("sections.events")} ${event.shortTitle}`, heading, text])
  }
  for (const { heading, text } of ofPerson) lines.push([t("sections.details"), heading, text])
  return lines.sort(([a], [b]) => Number(b === t("sections.details")) - Number(a === t("sections.details")))
}

/** For whom they stand in. */
async function representedBy({ ids, t }: CopyContext): Promise<CopyLine[]> {
  const represented = await db().participation.findMany({
    where: {
      OR: [{ substitutes: { some: { id: { in: ids } } } }, { presence: { some: { substituteId: { in: ids } } } }],
    },
    select: { person: { select: { name: true } } },
  })
  return represented.map(({ person }) => [t("sections.leave"), t("roles.substitute"), person.name])
}

/** The units and posts that past lists show. */
async function formerPostsOf({ personId, locale, stamp, joined }: CopyContext): Promise<CopyLine[]> {
  const person = await db().person.findUnique({ where: { id: personId }, select: { formerPosts: true } })
  const section = wordsFor(locale, "people")("formerPosts")
  return formerPosts
    .parse(person?.formerPosts)
    .filter(({ unit, post }) => unit !== "" || post !== "")
    .map(({ unit, post, until }) => [section, stamp(new Date(until)), joined(unit, post)])
}

export const personalCopy: PersonalCopy = {
  Participation: async (context) => [
    ...(await detailsOf(context)),
    ...(await formerPostsOf(context)),
    ...(await representedBy(context)),
  ],
}
