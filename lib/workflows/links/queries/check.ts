import { takesDeclinesAtOnce, traitsOf } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { db, type Tx } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import { phoneCookie } from "../rules"
import type { CheckedHolder, Question } from "../schema"

export const checkKey = (): Buffer => derivedKey("link-check")

const PERSON = { select: { id: true, name: true, phone: true } } as const

/** Whether the check is on. */
export const asksDigits = async (): Promise<boolean> => (await officeSettingsOf()).asksDigits

export type Whose = { readonly personId: string } | { readonly participationId: string } | { readonly unit: string }

async function personOrUnit(whose: Whose): Promise<Omit<CheckedHolder, "generation"> | null> {
  if ("unit" in whose) {
    const unit = await db().unit.findUnique({ where: { name: whose.unit }, include: { liaison: PERSON } })
    if (unit?.liaison) return { kind: "person", ...unit.liaison }
    return unit && { kind: "unit", id: unit.id, name: unit.name, phone: "" }
  }
  const where =
    "personId" in whose ? { id: whose.personId } : { participations: { some: { id: whose.participationId } } }
  const person = await db().person.findFirst({ where, ...PERSON })
  return person && { kind: "person", ...person }
}

/** Who is asked. For a unit that is its contact, if it has one. */
export async function checkedHolder(whose: Whose): Promise<CheckedHolder | null> {
  const holder = await personOrUnit(whose)
  const check = holder && (await db().linkCheck.findUnique({ where: { holderId: holder.id } }))
  return holder && { ...holder, generation: check?.generation ?? 0 }
}

/**
 * Whether a personal link alone is enough for replies, names and tasks when its holder has no number: the office would otherwise
 * have to tell each of them a code by telephone.
 */
export async function isLinkEnough(participationId: string): Promise<boolean> {
  const place = await db().participation.findFirst({
    where: { id: participationId },
    select: {
      tasksOnly: true,
      person: { select: { isPlaceholder: true, phone: true } },
      event: { select: { kind: true, settings: true } },
    },
  })
  if (!place) return false
  const settings = eventSettings.parse(place.event.settings)
  if (takesDeclinesAtOnce({ ...place.event, settings })) return true
  if (place.person.phone !== "") return false
  return place.tasksOnly || place.person.isPlaceholder || !traitsOf(settings.eventType).hasSecretariat
}

/** `cookies`: the header of the request. */
export function isKnownPhone(holder: CheckedHolder, cookies: string | null): boolean {
  const { name, value } = phoneCookie(holder, checkKey())
  return (cookies ?? "").split(";").some((cookie) => cookie.trim() === `${name}=${value}`)
}

/** Whether a page that this person's link opens gives their own number as one to ring. It may be written with or without an area code. */
async function isNumberShown(tx: Tx, { id, phone }: CheckedHolder): Promise<boolean> {
  const found = await tx.$queryRaw<unknown[]>`
    WITH place AS (SELECT id, "eventId" FROM "Participation" WHERE "personId" = ${id})
    SELECT 1 FROM (
      SELECT settings->>'contactPhone' FROM "Event"
      UNION ALL SELECT settings->>'contactPhone' FROM "OfficeSettings"
      UNION ALL SELECT ${phone}::text FROM "User" WHERE "personId" = ${id}
      UNION ALL SELECT phone FROM "ContingencyPlan" JOIN place USING ("eventId")
      UNION ALL SELECT "driverPhone" FROM "Bus" JOIN place USING ("eventId")
      UNION ALL SELECT "substitutePhone" FROM "Presence" WHERE "participationId" IN (SELECT id FROM place)
      UNION ALL SELECT reply.content->>'substitutePhone' FROM "UnitAgent" agent JOIN place ON place.id = agent."participationId"
        JOIN "Participation" member ON member."eventId" = agent."eventId" JOIN "UnitReply" reply ON reply."participationId" = member.id
      UNION ALL SELECT reply.content->>'substitutePhone' FROM "Unit" unit JOIN "Person" person ON person.unit = unit.name
        JOIN "Participation" member ON member."personId" = person.id JOIN "UnitReply" reply ON reply."participationId" = member.id
        WHERE unit."liaisonId" = ${id}
      UNION ALL SELECT reply.contact FROM "SuggestionReply" reply JOIN "SuggestionAssignment" part ON part.id = reply."assignmentId"
        JOIN "Unit" unit ON unit.id = part."unitId" WHERE unit."liaisonId" = ${id}
      UNION ALL SELECT ${phone}::text FROM "Driver" driver JOIN "CarRider" USING ("personId") WHERE driver."personId" = ${id}
      UNION ALL SELECT ${phone}::text FROM "RoundStop" stop JOIN "RoundTeam" team ON team.id = stop."teamId"
        WHERE stop."personId" = ${id} AND team."leaderId" = ${id}
      UNION ALL SELECT ${phone}::text FROM "SuggestionSigner" signer JOIN "SuggestionAssignment" part USING ("suggestionId")
        JOIN "Unit" unit ON unit.id = part."unitId" WHERE signer."personId" = ${id} AND signer.position = 0 AND unit."liaisonId" = ${id}
    ) AS shown (phone) WHERE strpos(regexp_replace(phone, '[^0-9]', '', 'g'), ${phone.slice(-7)}) > 0 LIMIT 1`
  return found.length > 0
}

export const questionFor = async (holder: CheckedHolder, tx: Tx = db()): Promise<Question> =>
  /\d{4}$/.test(holder.phone) && !(await isNumberShown(tx, holder)) ? "number" : "code"
