import { z } from "zod"
import { Prisma } from "@/lib/generated/prisma/client"
import { inParts } from "@/lib/people/store/in-parts"
import type { Tx } from "@/lib/platform/db"
import { withinLimits } from "../rules/within-limits"
import { detailsPattern } from "../rules/without-name"
import { withoutPerson } from "../rules/without-person"
import type { Erased } from "../schema"
import { mentions } from "./erase-audit"
import { TEXTS, type Texts } from "./texts"

const quoted = (name: string): Prisma.Sql => Prisma.raw(`"${name}"`)
/** A text as it stands inside of a JSON string. */
const inJson = (text: string): string => JSON.stringify(text).slice(1, -1)

/** Puts the pseudonym in the place of a person in everything the events keep beside the person's own rows. */
export async function eraseFromRecords(tx: Tx, eventIds: readonly string[], who: Erased): Promise<void> {
  await eraseAsSubstitute(tx, eventIds, who)
  const links = [...who.ids].map((id) => `link:${id}`)
  await tx.$executeRaw`UPDATE "Presence" SET "saidByName" = ${who.pseudonym} WHERE "saidById" = ANY(${links})`
  await tx.$executeRaw`UPDATE "RegisterEntry" SET "byName" = ${who.pseudonym}
    WHERE "participationId" = ANY(${[...who.ids]}) AND "byId" = ANY(${links})`
  for (const texts of TEXTS) await eraseFromTexts(tx, eventIds, who, texts)
}

/** Answers that name the person as a substitute belong to whom they stood for. Among namesakes the phone or the approval decides. */
async function eraseAsSubstitute(tx: Tx, eventIds: readonly string[], who: Erased): Promise<void> {
  const places = Prisma.sql`"participationId" IN (SELECT id FROM "Participation" WHERE "eventId" = ANY(${[...eventIds]}))`
  const isMeant = (name: Prisma.Sql, phone: Prisma.Sql) =>
    Prisma.sql`${name} = ${who.name} AND (NOT ${who.shared} OR ${phone} ~ ${detailsPattern(who)})`
  const blank = { substituteName: who.pseudonym, substitutePost: "", substitutePhone: "" }
  await tx.$executeRaw`
    WITH answers AS (
      UPDATE "Presence" SET "substituteName" = ${who.pseudonym}, "substitutePost" = '', "substitutePhone" = ''
      WHERE ${places} AND ("substituteId" = ANY(${[...who.ids]}) OR ${isMeant(quoted("substituteName"), quoted("substitutePhone"))})
      RETURNING id)
    UPDATE "UnitReply" SET content = content || ${JSON.stringify(blank)}::jsonb
    WHERE ${places} AND ("presenceId" IN (SELECT id FROM answers)
      OR ${isMeant(Prisma.sql`content->>'substituteName'`, Prisma.sql`content->>'substitutePhone'`)})`
}

async function eraseFromTexts(tx: Tx, eventIds: readonly string[], who: Erased, texts: Texts): Promise<void> {
  const { table, columns, of } = texts
  const marks = [...who.ids, who.name, inJson(who.name)]
  const whole = Prisma.sql`concat_ws(' ', ${Prisma.join(columns.map(quoted))})`
  // Tables have keys of every shape; a locked row keeps its place.
  const found = await tx.$queryRaw<{ place: string }[]>`
    WITH events AS (SELECT unnest(${[...eventIds]}::text[]) AS id), person AS (SELECT unnest(${[...who.ids]}::text[]) AS id)
    SELECT ctid::text AS place FROM ${quoted(table)} WHERE ${of} AND ${mentions(whole, who, marks)}
    FOR NO KEY UPDATE`
  // A snapshot may weigh megabytes.
  const parts = columns.includes("snapshot") ? found.map((row) => [row]) : inParts(found)
  for (const part of parts) {
    const places = part.map(({ place }) => place)
    const rows = await tx.$queryRaw<{ place: string; fields: Record<string, unknown> }[]>`
      SELECT ctid::text AS place, (SELECT to_jsonb(chosen) FROM (SELECT ${Prisma.join(columns.map(quoted))}) chosen) AS fields
      FROM ${quoted(table)} WHERE ctid = ANY(${places}::text[]::tid[])`
    const changed = rows.flatMap(({ place, fields }) => {
      const without = rowWithout(fields, who, texts)
      return without === fields ? [] : { place, fields: without }
    })
    if (changed.length === 0) continue
    await tx.$executeRaw`
      UPDATE ${quoted(table)} old SET ${Prisma.join(columns.map((name) => Prisma.sql`${quoted(name)} = fresh.${quoted(name)}`))}
      FROM jsonb_array_elements(${JSON.stringify(changed)}::jsonb) change,
        jsonb_populate_record(NULL::${quoted(table)}, change->'fields') fresh
      WHERE old.ctid = ANY(${places}::text[]::tid[]) AND old.ctid = (change->>'place')::tid`
  }
}

function rowWithout(fields: Record<string, unknown>, who: Erased, { columns: [first = ""], own, limits }: Texts) {
  const without = withoutPerson(own ? { ...fields, [first]: own(fields[first], who) } : fields, who)
  return limits && without !== fields ? withinLimits(z.object({ [first]: limits }), without) : without
}
