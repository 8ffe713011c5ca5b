import { inParts } from "@/lib/core/people/store/in-parts"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Erased } from "@/lib/kernel/tables/erased"
import { rowsSearched } from "@/lib/kernel/tables/selection"
import { type AnyRow, columnsOf, type NamedColumn, type Tables } from "@/lib/kernel/tables/table"
import { withinLimits } from "@/lib/kernel/tables/within-limits"
import type { Tx } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { TABLES } from "@/lib/workflows/nouns/tables"
import { detailsPattern } from "../rules/without-name"
import { withoutPerson } from "../rules/without-person"
import { inEvents, mentions } from "./erase-audit"

const quoted = (name: string): Prisma.Sql => Prisma.raw(`"${name}"`)
/** A text as it stands inside of a JSON string. */
const inJson = (text: string): string => JSON.stringify(text).slice(1, -1)

const SEARCHED: readonly NamedColumn["holds"][] = ["prose", "contact", "personal"]

/** Puts the pseudonym in the place of a person in everything the events keep beside the person's own rows; with null, in every row. `byRule` spares what is kept for good. */
export async function eraseFromRecords(
  tx: Tx,
  eventIds: readonly string[] | null,
  who: Erased,
  { byRule = false } = {},
): Promise<void> {
  await eraseAsSubstitute(tx, eventIds, who)
  const links = [...who.ids].map((id) => `link:${id}`)
  await tx.$executeRaw`UPDATE "Presence" SET "saidByName" = ${who.pseudonym} WHERE "saidById" = ANY(${links})`
  await tx.$executeRaw`UPDATE "RegisterEntry" SET "byName" = ${who.pseudonym}
    WHERE "participationId" = ANY(${[...who.ids]}) AND "byId" = ANY(${links})`
  // Whoever acts by a personal link signs where users do.
  const isUser = (await tx.user.count({ where: { displayName: { contains: escapeLike(who.name) } } })) > 0
  const isSearched = ({ holds, spared }: NamedColumn): boolean =>
    !spared && (SEARCHED.includes(holds) || (holds === "account" && !isUser))
  for (const [name, table] of Object.entries<Tables[string]>(TABLES)) {
    const columns = columnsOf(table).filter(isSearched)
    if (columns.length > 0 && !table.notSearched && !(byRule && table.keptForGood))
      await eraseFromTexts(tx, eventIds, who, name, columns)
  }
}

/** Answers that name the person as a substitute belong to whom they stood for. Among namesakes the phone, the address or the approval decides. */
async function eraseAsSubstitute(tx: Tx, eventIds: readonly string[] | null, who: Erased): Promise<void> {
  const places = Prisma.sql`"participationId" IN (SELECT id FROM "Participation" WHERE ${inEvents(eventIds)})`
  const isMeant = (name: Prisma.Sql, contact: Prisma.Sql) =>
    Prisma.sql`${name} = ${who.name} AND (NOT ${who.shared} OR ${contact} ~* ${detailsPattern(who)})`
  const blank = { substituteName: who.pseudonym, substitutePost: "", substitutePhone: "" }
  await tx.$executeRaw`
    WITH answers AS (
      UPDATE "Presence" SET "substituteName" = ${who.pseudonym}, "substitutePost" = '', "substitutePhone" = '',
        "substituteEmail" = '', "substituteDiet" = '', "substituteAccessNeeds" = ''
      WHERE ${places} AND ("substituteId" = ANY(${[...who.ids]}) OR ${isMeant(quoted("substituteName"), Prisma.sql`concat_ws(', ', "substitutePhone", "substituteEmail")`)})
      RETURNING id)
    UPDATE "UnitReply" SET content = content || ${JSON.stringify(blank)}::jsonb
    WHERE ${places} AND ("presenceId" IN (SELECT id FROM answers)
      OR ${isMeant(Prisma.sql`content->>'substituteName'`, Prisma.sql`content->>'substitutePhone'`)})`
}

async function eraseFromTexts(
  tx: Tx,
  eventIds: readonly string[] | null,
  who: Erased,
  table: string,
  searched: readonly NamedColumn[],
): Promise<void> {
  const columns = searched.map(({ name }) => name)
  const marks = [...who.ids, who.name, inJson(who.name)]
  const whole = Prisma.sql`concat_ws(' ', ${Prisma.join(columns.map(quoted))})`
  // Tables have keys of every shape; a locked row keeps its place. `given` makes the ids $1 and $2, as the declarations expect.
  const found = await tx.$queryRaw<{ place: string }[]>`
    WITH given AS (SELECT ${[...(eventIds ?? [])]}::text[], ${[...who.ids]}::text[])
    SELECT ctid::text AS place FROM ${quoted(table)} WHERE (${Prisma.raw(eventIds ? rowsSearched(TABLES, table) : "true")}) AND ${mentions(whole, who, marks)}
    FOR NO KEY UPDATE`
  // A snapshot may weigh megabytes.
  const parts = columns.includes("snapshot") ? found.map((row) => [row]) : inParts(found)
  for (const part of parts) {
    const places = part.map(({ place }) => place)
    const rows = await tx.$queryRaw<{ place: string; fields: AnyRow }[]>`
      SELECT ctid::text AS place, (SELECT to_jsonb(chosen) FROM (SELECT ${Prisma.join(columns.map(quoted))}) chosen) AS fields
      FROM ${quoted(table)} WHERE ctid = ANY(${places}::text[]::tid[])`
    const changed = rows.flatMap(({ place, fields }) => {
      const without = rowWithout(fields, who, searched)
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

/** The same row is returned when the person is not in it. */
function rowWithout(fields: AnyRow, who: Erased, columns: readonly NamedColumn[]): AnyRow {
  const changed = columns.flatMap(({ name, erase, schema, limits = schema }) => {
    const without = withoutPerson(erase ? erase(fields[name], who) : fields[name], who, name)
    return without === fields[name] ? [] : [[name, withinLimits(limits, without)]]
  })
  return changed.length > 0 ? { ...fields, ...Object.fromEntries(changed) } : fields
}
