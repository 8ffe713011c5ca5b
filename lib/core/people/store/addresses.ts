import { z } from "zod"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

// This module cannot send notices. It leaves rows in HeardFact, keyed by the person's id, from which later modules send them.

/** The part of a row which says that somebody's notices did not go to their present email address. */
export const NEW_ADDRESS = "new-address"
/** The part of a row with the `lastAddress` of somebody who was taken off a list. */
export const LAST_ADDRESS = "last-address"
/** The part of a row with the name and number by which a driver's passengers know them. Its `participationId` is the person's id too. */
export const DRIVER_CONTACT = "driver-contact"

/** Name, email address, phone number and chosen channels. */
export const lastAddress = z.tuple([z.string(), z.string(), z.string(), z.array(z.string()).nullable()])

/** SQL condition: the `person` at `place` is alive, on the list, and has been given a notice of its plan. */
const IS_INVITED = Prisma.sql`place."listedUntil" IS NULL AND NOT person."isPlaceholder"
  AND NOT EXISTS (SELECT FROM "Death" WHERE "personId" = person.id)
  AND EXISTS (SELECT FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
    WHERE r."participationId" = place.id AND n.kind = 'PUBLISHED')`

/** Call it before these email addresses, given by person id, are written. */
export async function noteNewAddresses(
  tx: Tx,
  emails: readonly (readonly [string, string | undefined])[],
  now: Date,
): Promise<void> {
  const given = emails.filter(([, email]) => email)
  if (given.length === 0) return
  await tx.$executeRaw`
    INSERT INTO "HeardFact" ("participationId", round, part, key, "createdAt")
    SELECT place.id, '', ${NEW_ADDRESS}, person.id, ${now}
    FROM jsonb_each_text(${JSON.stringify(Object.fromEntries(given))}::jsonb) given
      JOIN "Person" person ON person.id = given.key JOIN "Participation" place ON place."personId" = person.id
    WHERE lower(person.email) <> lower(given.value) AND ${IS_INVITED}`
}

/** Call it before these names and numbers, given by person id, are written. */
export async function noteDriverContacts(
  tx: Tx,
  contacts: ReadonlyMap<string, { readonly name?: string; readonly phone?: string }>,
  now: Date,
): Promise<void> {
  const given = Array.from(contacts, ([id, { name, phone }]) => ({ id, name, phone })).filter(
    ({ name, phone }) => name !== undefined || phone !== undefined,
  )
  if (given.length === 0) return
  await tx.$executeRaw`
    INSERT INTO "HeardFact" ("participationId", round, part, key, value, "createdAt")
    SELECT person.id, '', ${DRIVER_CONTACT}, person.id, jsonb_build_object('name', person.name, 'phone', person.phone), ${now}
    FROM json_to_recordset(${JSON.stringify(given)}::json) given(id text, name text, phone text)
      JOIN "Person" person ON person.id = given.id JOIN "Driver" driver ON driver."personId" = person.id
    WHERE person.name <> given.name OR person.phone <> given.phone`
}

/** Call it before these participations leave their list, because their persons may be deleted with them. */
export const noteLastAddresses = (tx: Tx, ids: readonly string[], now: Date): Promise<number> =>
  tx.$executeRaw`
    INSERT INTO "HeardFact" ("participationId", round, part, key, value, "createdAt")
    SELECT place.id, '', ${LAST_ADDRESS}, person.id, jsonb_build_array(person.name, person.email, person.phone, choice.channels), ${now}
    FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
      LEFT JOIN "ChannelChoice" choice ON choice."participationId" = place.id
    WHERE place.id = ANY(${ids}) AND ${IS_INVITED}`
