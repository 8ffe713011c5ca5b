import { z } from "zod"
import { type KeptColumns, keptColumns } from "@/lib/core/imports/schema/kept"
import type { Prisma, SuggestionIntake } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import { INTAKE_KINDS, type Intake } from "../schema/intake"
import {
  ITEM_KINDS,
  ITEM_STATES,
  type Item,
  type ItemText,
  type ItemUnit,
  MOTION_PROPOSALS,
  SIGNER_ANSWERS,
  UNIT_PARTS,
} from "../schema/item"

const intakeKind = z.enum(INTAKE_KINDS)
const itemChoices = z.object({
  kind: z.enum(ITEM_KINDS),
  state: z.enum(ITEM_STATES),
  proposal: z.enum(["", ...MOTION_PROPOSALS]),
})
const signerAnswer = z.enum(SIGNER_ANSWERS)
const unitPart = z.enum(UNIT_PARTS)

export const intakeOf = ({ countedFor: _, createdAt: __, kind, ...row }: SuggestionIntake): Intake => ({
  ...row,
  kind: intakeKind.parse(kind),
})

export const NEWEST_INTAKES: Prisma.SuggestionIntakeOrderByWithRelationInput[] = [
  { year: "desc" },
  { createdAt: "desc" },
]

/** Motions first, then by number, and what has none by the time of handing in. */
const BY_NUMBER: Prisma.SuggestionOrderByWithRelationInput[] = [
  { kind: "asc" },
  { serial: { sort: "asc", nulls: "last" } },
  { handedInAt: "asc" },
  { id: "asc" },
]

async function presentTexts(tx: Tx, ids: readonly string[]): Promise<Map<string, ItemText>> {
  const rows = await tx.$queryRaw<(ItemText & { id: string })[]>`
    SELECT item.id, text.title, cause, grounds, plan FROM "Suggestion" item
    JOIN "SuggestionText" text ON text."suggestionId" = item.id AND text.version = item.version WHERE item.id = ANY(${ids})`
  return new Map(rows.map(({ id, ...text }) => [id, text]))
}

/** A unit has its present name, and one that is gone the name that it had. */
async function unitsOf(tx: Tx, ids: readonly string[]): Promise<Map<string, (ItemUnit & { id: string })[]>> {
  const rows = await tx.$queryRaw<{ id: string; name: string; part: string }[]>`
    SELECT "suggestionId" AS id, coalesce(unit.name, given."unitName") AS name, part FROM (
      SELECT id, "suggestionId", "unitId", "unitName", part FROM "SuggestionAssignment" WHERE "endedOn" = ''
      UNION ALL SELECT id, "suggestionId", "unitId", '', part FROM "SuggestionPlan") given
    LEFT JOIN "Unit" unit ON unit.id = given."unitId"
    WHERE "suggestionId" = ANY(${ids}) ORDER BY part = 'assisting', given.id`
  return groupedBy(
    rows.map((row) => ({ ...row, part: unitPart.parse(row.part) })),
    ({ id }) => id,
  )
}

type Listing = Pick<Prisma.SuggestionFindManyArgs, "orderBy" | "skip" | "take">

/** Items with their present texts, signers and units. Callers check the right. */
export async function readItems(tx: Tx, where: Prisma.SuggestionWhereInput, listing: Listing = {}): Promise<Item[]> {
  const rows = await tx.suggestion.findMany({
    where,
    omit: { terms: true, titleTerms: true, keptColumns: true },
    include: { intake: true, signers: { orderBy: { position: "asc" } } },
    orderBy: BY_NUMBER,
    ...listing,
  })
  if (rows.length === 0) return []
  const ids = rows.map(({ id }) => id)
  const texts = await presentTexts(tx, ids)
  const units = await unitsOf(tx, ids)
  return rows.flatMap((row) => {
    // It was deleted between the statements.
    const text = texts.get(row.id)
    if (!text) return []
    return {
      ...row,
      ...itemChoices.parse(row),
      text,
      intake: intakeOf(row.intake),
      signers: row.signers.map((signer) => ({ ...signer, answer: signerAnswer.parse(signer.answer) })),
      units: (units.get(row.id) ?? []).map(({ name, part }) => ({ name, part })),
    }
  })
}

/** The kept columns of items, by their ids. They are no part of `Item`, which links show. Callers check the right. */
export async function keptOfItems(tx: Tx, where: Prisma.SuggestionWhereInput): Promise<Map<string, KeptColumns>> {
  const rows = await tx.suggestion.findMany({ where, select: { id: true, keptColumns: true } })
  return new Map(rows.map((row) => [row.id, keptColumns.parse(row.keptColumns)]))
}

/** `readItems` for a change: their writers take turns. */
export async function lockItems(
  tx: Tx,
  ids: readonly string[],
  where: Prisma.SuggestionWhereInput = {},
): Promise<Item[]> {
  await tx.$queryRaw`SELECT 1 FROM "Suggestion" WHERE id = ANY(${ids}) ORDER BY id FOR NO KEY UPDATE`
  return readItems(tx, { id: { in: [...ids] }, AND: where })
}

/** The earlier versions of an item's text, newest first. Callers check the right. */
export const earlierTexts = (tx: Tx, { id, version }: Item) =>
  tx.suggestionText.findMany({ where: { suggestionId: id, version: { lt: version } }, orderBy: { version: "desc" } })
