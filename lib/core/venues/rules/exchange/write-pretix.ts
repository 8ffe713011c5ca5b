import { type HallDescription, type HallGeometry, type HallTable, hallDescription, type Seat } from "../../schema"
import { type PretixArea, type PretixPlan, pretixPlan } from "../../schema/pretix"
import { cornersOf, type Rectangle } from "../floor-plan/turn"
import { hallGeometry } from "../geometry"
import { placeDoorName } from "../outline"

/** Pixels per seat, as in pretix. */
const PITCH = 30
const px = (value: number): number => Math.round(value * PITCH * 100) / 100
const whole = (value: number): number => Math.max(1, Math.round(value * PITCH))
const ORIGIN = { x: 0, y: 0 }

const CATEGORIES = [
  { name: "普通", color: "#33628f" },
  { name: "主席台", color: "#b3261e" },
  { name: "无障碍", color: "#2f6b4f" },
  { name: "停用", color: "#8c867a" },
] as const

const categoryOf = (seat: Seat): string =>
  (seat.blocked
    ? CATEGORIES[3]
    : seat.accessible
      ? CATEGORIES[2]
      : seat.area === "stage"
        ? CATEGORIES[1]
        : CATEGORIES[0]
  ).name

/**
 * Writes the hall as a seating plan of pretix: every seat with its position, number and id (seat_guid), furniture as
 * areas. Reading it again gives the same hall (`writtenFrom`).
 */
export function writePretix(description: HallDescription): PretixPlan {
  const plan = planOf(description)
  const [first, ...others] = plan.zones
  if (!first) return plan
  return { ...plan, zones: [{ ...first, uuid: `${OWN}${JSON.stringify(description)}` }, ...others] }
}

/** Before the description of our hall, which rides along as the id of the first zone. */
const OWN = "huiwu:"

/**
 * The hall that a plan was written from, with its tables, doors and furniture. Null for plans of others, and for ours
 * when anything in them was changed since.
 */
export function writtenFrom(plan: PretixPlan): HallDescription | null {
  const [first, ...others] = plan.zones
  if (!first?.uuid?.startsWith(OWN)) return null
  const parsed = hallDescription.safeParse(jsonOf(first.uuid.slice(OWN.length)))
  if (!parsed.success) return null
  const { uuid: _, ...zone } = first
  const text = (content: PretixPlan): string => JSON.stringify(pretixPlan.parse(content))
  return text(planOf(parsed.data)) === text({ ...plan, zones: [zone, ...others] }) ? parsed.data : null
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return null
  }
}

function planOf(description: HallDescription): PretixPlan {
  const geometry = hallGeometry(description)
  const areas = ["stage", ...description.sections.map((_, index) => String(index))]
  const zones = areas.flatMap((area) => {
    const seats = geometry.seats.filter((seat) => seat.area === area)
    const name = area === "stage" ? description.stage?.name : description.sections[Number(area)]?.name
    const shapes = shapesOf(geometry, area)
    if (name === undefined || (seats.length === 0 && shapes.length === 0)) return []
    return [
      {
        name,
        zone_id: area === "stage" ? "stage" : `zone-${area}`,
        position: ORIGIN,
        rows: rowsOf(seats),
        areas: shapes,
      },
    ]
  })
  const [first] = zones
  first?.areas.unshift(...roomShapes(geometry))
  const size = { width: whole(geometry.width), height: whole(geometry.height) }
  return { name: description.name, categories: [...CATEGORIES], zones, size }
}

function rowsOf(seats: readonly Seat[]): PretixPlan["zones"][number]["rows"] {
  const rows = new Map<number, Seat[]>()
  for (const seat of seats) rows.set(seat.rowIndex, [...(rows.get(seat.rowIndex) ?? []), seat])
  return [...rows.values()].map((row) => ({
    row_number: row[0]?.rowLabel ?? "",
    row_number_position: "both" as const,
    position: ORIGIN,
    seats: row.map((seat) => ({
      seat_guid: seat.id,
      seat_number: seat.label,
      position: { x: px(seat.x), y: px(seat.y) },
      category: categoryOf(seat),
    })),
  }))
}

/** What belongs to a floor plan as a whole: its zones and the names of its doors. */
function roomShapes(geometry: HallGeometry): PretixArea[] {
  if (!geometry.zones) return []
  const doors = geometry.doors.map((door): PretixArea => {
    const { name, x, y, angle } = placeDoorName(door, geometry)
    return { shape: "text", position: { x: px(x), y: px(y) }, rotation: angle, text: { text: name, position: ORIGIN } }
  })
  return [
    ...geometry.zones.map((zone) => board(zone, zone.kind === "stage" ? "#f7e9e6" : "#faf8f3", zone.name)),
    ...doors,
  ]
}

const titleOf = ({ label, name }: HallTable): string => (name ? `${label} ${name}` : label)

function shapesOf(geometry: HallGeometry, area: string): PretixArea[] {
  const { stage, tables, fixtures } = geometry
  const text = (words: string, at: { x: number; y: number }) => ({ text: words, size: 16, position: at })
  const platform: PretixArea[] =
    area === "stage" && stage
      ? [
          {
            shape: "rectangle",
            color: "#f7e9e6",
            border_color: "#d9a8a2",
            position: { x: px(stage.x), y: px(stage.y) },
            rectangle: { width: whole(stage.width), height: whole(stage.height) },
            text: text(stage.name, { x: px(stage.width / 2), y: -10 }),
          },
        ]
      : []
  const round = tables.flatMap((table): PretixArea[] =>
    table.area !== area
      ? []
      : table.shape === "round"
        ? [
            {
              shape: "circle",
              color: "#f3efe6",
              border_color: "#8c867a",
              position: { x: px(table.x), y: px(table.y) },
              circle: { radius: whole(table.width / 2) },
              text: text(titleOf(table), ORIGIN),
            },
          ]
        : [board(table, "#f3efe6", titleOf(table))],
  )
  const things = fixtures.flatMap((fixture) =>
    fixture.area === area ? [board(fixture, "#e7e2d7", fixture.name || fixture.kind)] : [],
  )
  return [...platform, ...round, ...things]
}

/** pretix turns a rectangle about its top left corner. */
function board(shape: Rectangle, color: string, words: string): PretixArea {
  const { width, height, angle } = shape
  const [corner = shape] = cornersOf(shape)
  return {
    shape: "rectangle",
    color,
    border_color: "#8c867a",
    position: { x: px(corner.x), y: px(corner.y) },
    ...(angle ? { rotation: angle } : {}),
    rectangle: { width: whole(width), height: whole(height) },
    ...(words ? { text: { text: words, position: { x: px(width / 2), y: px(height / 2) } } } : {}),
  }
}
