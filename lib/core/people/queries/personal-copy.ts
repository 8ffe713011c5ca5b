import type { CopyContext, CopyLine, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { fieldText } from "../rules/field-text"
import { FIELD_NAMES, fieldOf } from "../schema/fields"
import { listedPeople } from "./participants"

/** The person's own fields once, then those of each event. */
async function detailsOf({ participations, t, locale }: CopyContext): Promise<CopyLine[]> {
  const people = wordsFor(locale, "people")
  const events = await db().event.findMany({
    where: { id: { in: participations.map(({ eventId }) => eventId) } },
    select: { id: true, shortTitle: true },
  })
  const titles = new Map(events.map(({ id, shortTitle }) => [id, shortTitle]))
  const lines: CopyLine[] = []
  for (const [index, { id, eventId }] of participations.entries()) {
    const [listed] = await listedPeople(eventId, db(), [id])
    if (!listed) continue
    for (const field of FIELD_NAMES) {
      const own = fieldOf(field).owner === "person"
      const text = fieldText(field, listed[field], people)
      if (text === "" || (own && index > 0)) continue
      const section = own ? t("sections.details") : `${t("sections.events")} ${titles.get(eventId) ?? ""}`
      lines.push([section, people(`fields.${field}`), text])
    }
  }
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

export const personalCopy: PersonalCopy = {
  Participation: async (context) => [...(await detailsOf(context)), ...(await representedBy(context))],
}
