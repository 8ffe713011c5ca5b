import { folded } from "@/lib/core/names/rules/folded"
import { fingerprint } from "@/lib/kernel/fingerprint"
import type { Refusal } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { ITEM_LIMITS, type ItemKind, type ItemText, TEXT_PARTS } from "../schema/item"

const TEXT_FIELDS = ["title", ...TEXT_PARTS] as const

export const textOf = (fields: ItemText): ItemText => pick(fields, TEXT_FIELDS)

/** A mark that changes with the text. A form carries it, so that nobody signs or overwrites a text that they have not seen. */
export const textMark = (text: ItemText): string => fingerprint(JSON.stringify(TEXT_FIELDS.map((field) => text[field])))

/** Whether two texts differ in no more than spaces, width and some punctuation. */
export const isSameText = (a: ItemText, b: ItemText): boolean =>
  TEXT_FIELDS.every((field) => folded(a[field]) === folded(b[field]))

const lengthOf = (text: string): number => Array.from(text).length

/** The characters of the parts together. */
export const textLength = (text: ItemText): number => TEXT_PARTS.reduce((sum, part) => sum + lengthOf(text[part]), 0)

/** Why a text cannot be kept, even as a draft; null when it can. `longest`: the office's limit for its parts together. */
export function lengthFault(text: ItemText, longest: number): Refusal | null {
  const titleLength = lengthOf(text.title)
  if (titleLength > ITEM_LIMITS.title)
    return { code: "suggestion_title_too_long", input: "title", length: titleLength, most: ITEM_LIMITS.title }
  const length = textLength(text)
  if (length === 0 && titleLength === 0) return { code: "suggestion_empty", input: "title" }
  const input = TEXT_PARTS.reduce((most, part) => (text[part].length > text[most].length ? part : most))
  return length > longest ? { code: "suggestion_too_long", input, length, most: longest, over: length - longest } : null
}

/** The parts that an item of this kind needs. */
const partsOf = (kind: ItemKind): readonly (typeof TEXT_PARTS)[number][] =>
  kind === "motion" ? TEXT_PARTS : ["grounds", "plan"]

/** The parts that an item shows: a suggestion keeps the 案由 that it had as a motion. */
export const shownParts = (kind: ItemKind, text: ItemText): readonly (typeof TEXT_PARTS)[number][] =>
  text.cause === "" ? partsOf(kind) : TEXT_PARTS

/** A suggestion on paper is taken in one piece, as its deputy wrote it. Only a motion needs its parts by law. */
export const isInOnePiece = (kind: ItemKind, { title, grounds, plan }: ItemText): boolean =>
  kind === "suggestion" && title !== "" && (grounds === "") !== (plan === "")

/** The first part that a text lacks to be handed in; null when it is whole. */
export function partFault(kind: ItemKind, text: ItemText): Refusal | null {
  if (text.title === "") return { code: "suggestion_without_title", input: "title" }
  const part = partsOf(kind).find((name) => text[name] === "")
  return part ? { code: `${kind}_part_missing`, input: part, part, title: text.title } : null
}
