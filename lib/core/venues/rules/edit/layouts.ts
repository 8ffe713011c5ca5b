import type { RoomLayout } from "@/lib/core/venues/schema"
import type { HallRow, HallSection } from "../../schema"
import type { HallLayout } from "../../schema/hall-parts"
import { defaultHallNames } from "../default-names"
import { roundTables } from "../usual-hall"
import type { MakeKey } from "./parts"
import { keepRows } from "./rows"

export const LAYOUT_KINDS = ["rows", "theatre", "classroom", "photo", "u", "square", "long", "round"] as const
export type LayoutKind = (typeof LAYOUT_KINDS)[number]

export const layoutKind = (layout: HallLayout | undefined): LayoutKind => layout?.kind ?? "rows"

/** Default rows and sides of a layout: labels and numbers of seats. */
const usualRows = (): Partial<Record<LayoutKind, { labels: readonly string[]; seats: readonly number[] }>> => ({
  u: { labels: defaultHallNames().sides.u, seats: [8, 6, 8] },
  square: { labels: defaultHallNames().sides.square, seats: [10, 6, 10, 6] },
  long: { labels: defaultHallNames().sides.long, seats: [12, 12] },
  round: { labels: Array.from({ length: 12 }, (_, index) => String(index + 1)), seats: Array(12).fill(10) },
})

const usualLayout = (kind: LayoutKind): HallLayout | undefined => {
  switch (kind) {
    case "rows":
      return undefined
    case "theatre":
      return { kind, curve: 30 }
    case "classroom":
      return { kind, perTable: 2 }
    case "round":
      return { kind, columns: 4 }
    default:
      return { kind }
  }
}

/**
 * Changes the layout of a section. Rows are kept between layouts with rows. Sides of a table and round tables are
 * different, so these start with default rows and new ids. Round tables follow the capacity of `room`.
 */
export function withLayout(section: HallSection, kind: LayoutKind, makeKey: MakeKey, room?: RoomLayout): HallSection {
  if (layoutKind(section.layout) === kind) return section
  const usual = usualRows()[kind]
  const wasTables = usualRows()[layoutKind(section.layout)] !== undefined
  const { layout: _layout, rowNumbering, ...rest } = section
  const layout = usualLayout(kind)
  const furnished: HallSection = {
    ...rest,
    ...(rowNumbering && !usual ? { rowNumbering } : {}),
    ...(layout ? { layout } : {}),
  }
  if (kind === "round" && room && room.capacity > 0) {
    const { rows: tables, ...arrangement } = roundTables(room)
    return keepRows(
      { ...furnished, ...arrangement },
      tables.map(({ label, blocks }) => ({ label, blocks, key: makeKey() })),
    )
  }
  if (!usual && !wasTables) return furnished
  const rows: HallRow[] = usual
    ? usual.labels.map((label, index) => ({ label, blocks: [usual.seats[index] ?? 8], key: makeKey() }))
    : Array.from({ length: 6 }, (_, index) => ({ label: String(index + 1), blocks: [8, 8], key: makeKey() }))
  const numbering = usual ? { scheme: "left-to-right" as const } : rest.numbering
  return keepRows({ ...furnished, numbering }, rows)
}
