import { oncePer } from "@/lib/kernel/recent"
import type { HallDescription, HallGeometry, HallSection, HallStage, Seat } from "../../schema"
import type { FloorItem, FloorPlan } from "../../schema/floor-plan"
import type { Placement, SeatMark } from "../../schema/hall-parts"
import { drawnHall } from "../geometry"
import { rowId, sectionId } from "../layout/slots"
import { isRoundHall } from "../round-hall"
import { withRowLabels } from "../row-labels"
import { isTableSection } from "./draw"
import { boxAround } from "./turn"

export type FloorDescription = HallDescription & { floorPlan: FloorPlan }

export const DOOR_SIZE = { width: 3, height: 1 }
/** Tables in a computed grid stand too close for names beside the chairs. Their distances say nothing about the real room. */
const SPREAD = { x: 2.1, y: 1.2, trim: 2.4 }

type Scale = (point: Placement) => Placement

function centreOf(seats: readonly Seat[]): Placement {
  const { left, right, top, bottom } = boxAround(seats)
  return { x: (left + right) / 2, y: (top + bottom) / 2 }
}

/** What was said of seats by their printed names is now said by their ids, so that tables can be renumbered. */
function marksById(section: HallSection, id: string, seats: readonly Seat[]): Record<string, SeatMark> {
  const marks = { ...section.marks }
  for (const seat of seats) {
    const local = seat.id.slice(id.length + 1)
    const mark = {
      ...marks[local],
      ...(seat.label !== String(seat.seatIndex + 1) && { label: seat.label }),
      ...(seat.blocked && { blocked: true }),
      ...(seat.accessible && { accessible: true }),
    }
    if (Object.keys(mark).length > 0) marks[local] = mark
  }
  return marks
}

function asTables(section: HallSection, id: string, origin: Placement, drawn: HallGeometry, scale: Scale): HallSection {
  const { blocked: _, accessible: __, shift: ___, ...kept } = section
  const rows = section.rows.map((row, index) => {
    const key = rowId(row, index)
    const table = drawn.tables.find((candidate) => candidate.id === `${id}/${key}`) ?? origin
    const at = scale(table)
    const extra = row.extra?.map((seat) =>
      "x" in seat ? { ...seat, x: seat.x + origin.x + at.x - table.x, y: seat.y + origin.y + at.y - table.y } : seat,
    )
    return { ...row, key, ...(extra && { extra }), table: { shape: "round" as const, ...at } }
  })
  const seats = drawn.seats.filter((seat) => seat.id.startsWith(`${id}/`))
  return { ...kept, rows, numbering: { scheme: "left-to-right" }, marks: marksById(section, id, seats) }
}

function itemsOf({ sections }: HallDescription, drawn: HallGeometry, scale: Scale): FloorItem[] {
  const sectionOf = (area: string): Pick<FloorItem, "section"> => {
    const section = sections[Number(area)]
    if (area === "stage") return { section: area }
    return section && sections.length > 1 ? { section: sectionId(section, Number(area)) } : {}
  }
  return [
    ...drawn.doors.map(({ name, area, side, ...at }) => ({
      kind: "door" as const,
      name,
      ...DOOR_SIZE,
      ...scale(at),
      ...sectionOf(area),
      ...((side === "left" || side === "right") && { angle: 90 }),
    })),
    ...drawn.fixtures.map(({ area, ...fixture }) => ({ ...fixture, ...scale(fixture), ...sectionOf(area) })),
  ].map((item, index) => ({ ...item, key: String(index) }))
}

const withoutItems = <Part extends HallSection | HallStage>({ fixtures: _, rowNumbering: __, ...part }: Part) => part

/** Any hall as a floor plan on which things can be moved. Every seat keeps its id, its printed name and its marks. */
export const toFloorPlan = oncePer((given: HallDescription): FloorDescription => {
  if (given.floorPlan) return { ...given, floorPlan: given.floorPlan }
  const description = withRowLabels(given)
  const { geometry: drawn, origins } = drawnHall(given)
  const spread = isRoundHall(drawn) ? SPREAD : { x: 1, y: 1, trim: 0 }
  const width = (drawn.width - 2 * spread.trim) * spread.x
  const scale: Scale = ({ x, y }) => ({
    x: Math.max(0, Math.min(width, (x - spread.trim) * spread.x)),
    y: y * spread.y,
  })
  const seatsIn = (area: string): Seat[] => drawn.seats.filter((seat) => seat.area === area)
  const sections = description.sections.map((whole, index): HallSection => {
    const { doors: _, beside: __, ...section } = withoutItems(whole)
    const key = sectionId(whole, index)
    const origin = origins.get(String(index)) ?? { x: 0, y: 0 }
    return isTableSection(section)
      ? { ...asTables(section, key, origin, drawn, scale), key }
      : { ...section, key, at: centreOf(seatsIn(String(index))) }
  })
  const items = itemsOf(description, drawn, scale)
  const { stage } = description
  const onStage = seatsIn("stage")
  if (drawn.stage && onStage.length === 0) {
    const { name, x, y, width: across, height } = drawn.stage
    items.push({
      key: "stage",
      kind: "stage",
      name,
      width: across,
      height,
      ...scale({ x: x + across / 2, y: y + height / 2 }),
    })
  }
  return {
    name: description.name,
    ...(stage && onStage.length > 0 && { stage: { ...withoutItems(stage), at: centreOf(onStage) } }),
    sections,
    floorPlan: { width, height: drawn.height * spread.y, items },
  }
})
