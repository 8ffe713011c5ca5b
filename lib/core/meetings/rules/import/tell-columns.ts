import { Vocabulary } from "@/lib/core/imports/rules/headings"
import { isMostly } from "@/lib/core/imports/rules/samples"
import type { ToldColumn } from "@/lib/core/imports/schema/list"
import { KEEP } from "@/lib/core/imports/schema/preview"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { isPlace } from "../places"
import { isOtherMatter, mayBeRoom, namesPlace, type SheetContext, wordsOfHeading } from "./by-values"
import { SCHEDULE_COLUMNS } from "./fields"
import { holdsJoinDetails } from "./row-joining"
import { timeColumns } from "./time-columns"

const HEADINGS = new Vocabulary({ columns: SCHEDULE_COLUMNS, main: "title" })
/** People who are named beside a meeting, and need not be at it. */
const BYSTANDERS =
  /\b(?:owner|contact|authors?|optional|booked by|apologies)\b|联[系络]|经办|承办|负责|责任|记录|预[定订约]人|可选|请假|缺席/u
const PEOPLE = ["scope", "chair", "speaker", "moderator"]

const textsOf = ({ sample }: ToldColumn): string[] => sample.map((cell) => textOf(cell).trim())

/** The uses of those columns of a schedule that depend on the columns beside them. */
export function tellColumns(
  columns: readonly ToldColumn[],
  { when, isRoom, namesPeople }: SheetContext,
): (string | undefined)[] {
  const has = (field: string): boolean =>
    columns.some(({ known, sample }) => known.includes(field) && sample.length > 0)
  const isUnknown = ({ known, heading }: ToldColumn): boolean =>
    known.length === 0 && HEADINGS.fieldsOf(heading).length === 0
  const hasPeople = PEOPLE.some(has)
  const hasTitles = has("title")
  const hasRooms = has("room")
  const mayHaveTitles = columns.some(({ heading }) => HEADINGS.hasMain(HEADINGS.fieldsOf(heading)))
  const holdsPlaces = (column: ToldColumn): boolean => isMostly(column, (text) => isRoom(text) || namesPlace(text), 0.5)
  const isAside = (column: ToldColumn): boolean =>
    (hasPeople && BYSTANDERS.test(wordsOfHeading(column.heading))) ||
    // 分会场名称 only resembles a heading for rooms, and another column has the places.
    (HEADINGS.meaningOf({ column: 0, upper: "", lower: column.heading }).similar.includes("room") &&
      !holdsPlaces(column) &&
      columns.filter(isUnknown).some(holdsPlaces)) ||
    (isOtherMatter(column.heading) &&
      mayHaveTitles &&
      !isMostly(column, (text) => isRoom(text) || (!hasPeople && namesPeople(text)), 0.5))
  // In Sched's export, `subject` and `audience` are filters, and `venue` is the room.
  const isSched = columns.some(({ heading }) => heading === "event_key")
  const isOnlyPlace = (column: ToldColumn): boolean => {
    if (hasRooms || !column.known.includes("venue") || column.sample.length === 0) return false
    const isRival = new Set(textsOf(column)).size > 1 ? (text: string) => isRoom(text) || isPlace(text) : mayBeRoom
    const others = columns.filter((other) => (isUnknown(other) && !isAside(other)) || /resource/i.test(other.heading))
    return isSched || !others.some((other) => isMostly(other, isRival, 0.5))
  }
  const times = timeColumns(columns, when)
  const joining = has("joinUrl") ? undefined : columns.filter(isUnknown).find(holdsJoinDetails)
  return columns.map((column, at) => {
    if (column === joining) return "joinUrl"
    if (isOnlyPlace(column)) return "room"
    // Small conferences name their rooms as tracks.
    if (!hasRooms && !has("venue") && column.known.includes("track") && holdsPlaces(column)) return "room"
    if (isSched && column.heading === "name") return "title"
    if (isSched && ["subject", "audience"].includes(column.heading)) return KEEP
    // Beside the titles of talks, "Session" or "Topic" groups them.
    if (hasTitles && column.known.length === 0 && HEADINGS.fieldsOf(column.heading).join() === "title") return KEEP
    return times[at] ?? (isUnknown(column) && isAside(column) ? KEEP : undefined)
  })
}
