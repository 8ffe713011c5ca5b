import type { HallSection } from "../../schema"
import type { Placement } from "../../schema/hall-parts"
import { isPlace, rowId, sectionId } from "../layout/slots"
import { nextLabel } from "../row-groups"
import type { FloorDescription } from "./convert"
import { blockId } from "./objects"

/** The block of rows with this object id. The stage is none. */
export const findBlock = ({ sections }: FloorDescription, id: string): HallSection | undefined =>
  sections.find((section, index) => blockId(sectionId(section, index)) === id)

/** Places or renames a block of rows or a stage with seats. Null removes it. */
export function changeBlock(
  description: FloorDescription,
  id: string,
  change: { at?: Placement; name?: string } | null,
): FloorDescription {
  const { stage, ...rest } = description
  if (id === blockId("stage")) return stage && change ? { ...rest, stage: { ...stage, ...change } } : rest
  const block = findBlock(description, id)
  const sections = description.sections
    .map((section, index) => ({ ...section, key: sectionId(section, index), ...(section === block && change) }))
    .filter(({ key }) => change !== null || blockId(key) !== id)
  return { ...description, sections }
}

/** Adds a block under a name that no other has. */
export function addBlock(description: FloorDescription, block: HallSection): FloorDescription {
  const names = new Set(description.sections.map(({ name }) => name))
  let { name } = block
  for (let number = 2; names.has(name); number++) name = `${block.name.slice(0, 36)} ${number}`
  return { ...description, sections: [...description.sections, { ...block, name }] }
}

/** True for straight rows of equal length without aisles, which two numbers describe. */
export const isPlainBlock = ({ rows, layout, numbering, blocked, accessible }: HallSection): boolean =>
  layout === undefined &&
  numbering.scheme !== "explicit" &&
  !blocked?.length &&
  !accessible?.length &&
  rows.every((row) => row.blocks.length === 1 && row.blocks[0] === rows[0]?.blocks[0] && !row.places && !row.extra)

/** Gives a plain block so many rows of so many seats. Rows and seats come and go at the end, so the others keep their ids. */
export function resizeBlock(description: FloorDescription, id: string, count: number, seats: number): FloorDescription {
  const block = findBlock(description, id)
  if (!block || !isPlainBlock(block)) return description
  const rows = block.rows.slice(0, count).map((row, index) => ({ ...row, key: rowId(row, index), blocks: [seats] }))
  for (let number = rows.length; rows.length < count; number++) {
    const key = String(number)
    if (rows.every((row) => row.key !== key))
      rows.push({ key, label: nextLabel(rows.at(-1)?.label ?? "0") ?? String(rows.length + 1), blocks: [seats] })
  }
  const marks = Object.fromEntries(Object.entries(block.marks ?? {}).filter(([local]) => isPlace(rows, local)))
  const sections = description.sections.map((section) => (section === block ? { ...block, rows, marks } : section))
  return { ...description, sections }
}
