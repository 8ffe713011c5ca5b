import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { FloorObject } from "../../schema/floor-plan"
import type { PlacedTable } from "../../schema/hall-parts"
import { EDGE } from "../layout/round"
import { rowId, sectionId } from "../layout/slots"
import type { FloorDescription } from "./convert"
import { drawParts } from "./draw"

/** How far chairs reach beyond the edge of their table. */
export const CHAIR_REACH = EDGE + 0.5

export const blockId = (sectionKey: string): string => `block:${sectionKey}`
export const itemId = (key: string): string => `item:${key}`

export const isTable = ({ kind }: Pick<FloorObject, "kind">): boolean =>
  kind === "round" || kind === "long" || kind === "oneSided"
export const hasSeats = (object: Pick<FloorObject, "kind">): boolean => isTable(object) || object.kind === "rows"

/** Everything that can be picked on a floor plan, in drawing order: items lie under blocks and tables. */
export const floorObjects = oncePer((description: FloorDescription): FloorObject[] => {
  const shapes = new Map<string, PlacedTable["shape"] | undefined>(
    description.sections.flatMap((section, index) =>
      section.rows.map((row, at) => [`${sectionId(section, index)}/${rowId(row, at)}`, row.table?.shape] as const),
    ),
  )
  const items = groupedBy(description.floorPlan.items, ({ kind }) => kind === "stage" || kind === "area")
  return [
    ...[...(items.get(true) ?? []), ...(items.get(false) ?? [])].map(
      ({ key, section: _, ...item }): FloorObject => ({ ...item, id: itemId(key), label: "", angle: item.angle ?? 0 }),
    ),
    ...drawParts(description).flatMap(({ id, name, box, tables }): FloorObject[] => {
      if (box) return [{ ...box, id: blockId(id), kind: "rows", name, label: "", angle: box.angle ?? 0 }]
      return tables.map((table) => {
        const kind = shapes.get(table.id) ?? "round"
        const { x, y, label, angle = 0 } = table
        const width = table.width + (kind === "round" ? 2 * CHAIR_REACH : 0)
        return {
          id: table.id,
          kind,
          name: table.name ?? "",
          label,
          x,
          y,
          angle,
          width,
          height: table.height + 2 * CHAIR_REACH,
        }
      })
    }),
  ]
})
