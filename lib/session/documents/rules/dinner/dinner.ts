import { traitsOf } from "@/lib/core/events/rules/assembly"
import { mealMarks } from "@/lib/core/guest-list/rules/meal-marks"
import { isHan } from "@/lib/core/names/rules/han"
import { toFloorPlan } from "@/lib/core/venues/rules/floor-plan/convert"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import type { HallGeometry, HallTable, Seat } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { paperSheet } from "@/lib/kernel/paper-size"
import { officialDate } from "@/lib/kernel/zoned"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { DocumentInput, PaperSize } from "../../schema"
import type { Diner, GuestHead, MarkKey, Sheet } from "../../schema/dinner"
import { headOf, meetingOf, type Paper, toldApart } from "../paper"

/** `id` is null on a seat that is kept for somebody's companion. */
type Guest = { readonly id: string | null; readonly name: string; readonly seat: Seat }
type DinnerTable = HallTable & { readonly guests: readonly Guest[] }

/** A session at numbered tables. Tables and guests are in the order of their numbers. */
export type Dinner = {
  readonly meeting: SnapshotMeeting
  readonly geometry: HallGeometry
  readonly tables: readonly DinnerTable[]
}

const numbers = new Intl.Collator("en", { numeric: true })
const isNumbered = (label: string): boolean => /\d|^[A-Z]{1,2}$/.test(label)

/** Null unless the plan seats this meeting in a hall of numbered tables. */
export function findDinner(paper: Paper, meetingId: string): Dinner | null {
  const meeting = meetingOf(paper, meetingId)
  const seating = paper.plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(paper.plan, seating)
  if (!meeting || !seating || !hall || !isRoundHall(hallGeometry(hall.description))) return null
  const geometry = hallGeometry(toFloorPlan(hall.description))
  const occupants = new Map(seating.seats.map(({ seatId, participationId }) => [seatId, participationId]))
  const companions = new Set(seating.companions)
  const guests = geometry.seats
    .map((seat): Guest => {
      const id = occupants.get(seat.id) ?? null
      if (id !== null) return { id, seat, name: toldApart(paper, id) }
      return { id, seat, name: companions.has(seat.id) ? paper.t("companion") : "" }
    })
    .filter(({ name }) => name !== "")
    .sort((a, b) => numbers.compare(a.seat.label, b.seat.label))
  const byTable = groupedBy(guests, ({ seat }) => seat.table)
  const tables = geometry.tables
    .map((table) => ({ ...table, guests: byTable.get(table.id) ?? [] }))
    .sort((a, b) => Number(isNumbered(a.label)) - Number(isNumbered(b.label)) || numbers.compare(a.label, b.label))
  return { meeting, geometry, tables }
}

/** At an ordinary event the floor plan answers for the seat chart of a dinner, unless one section or glued sheets are wanted. */
export const isChartAsFloorPlan = (paper: Paper, { kind, meeting = "", section, tiles }: DocumentInput): boolean =>
  kind === "seat-chart" &&
  section === "" &&
  tiles === "1x1" &&
  !traitsOf(paper.assembly).followsCongressRules &&
  findDinner(paper, meeting) !== null

/** A guest's name with the honorific that the paper has for them. A Chinese one follows the name. */
export function withHonorific({ honorifics }: Paper, id: string | null, name: string): string {
  const honorific = honorifics?.get(id ?? "") ?? ""
  if (honorific === "") return name
  if (isHan(honorific.charAt(0))) return name.includes(honorific) ? name : name + honorific
  const wordsOf = (text: string): string => `${text.replaceAll(".", "").toLowerCase()} `
  return wordsOf(name).startsWith(wordsOf(honorific)) ? name : `${honorific} ${name}`
}

/** True for a label such as 3 or B2, which needs the word "Table". "Top table" and 1号桌 do not. */
export const isBareNumber = (label: string): boolean => /^[\dA-Z-]{1,4}[a-z]?$/.test(label)

/** "Table 3", or "Table 3 · Orchard" with its name. */
export const tableTitle = ({ t }: Paper, { label, name }: Pick<HallTable, "label" | "name">): string =>
  [isBareNumber(label) ? t("catering.place", { row: label, at: "table" }) : label, name].filter(Boolean).join(" · ")

/** `kind` names the file. The sheet is headed by the event's title, above the day and, if the event has others, the session. */
export function guestHead(
  paper: Paper,
  meeting: SnapshotMeeting,
  kind: "floor-plan" | "poster" | "table-cards" | "place-cards",
): GuestHead {
  const { event, meetings } = paper.plan
  const day = meeting.startsAt && officialDate(new Date(meeting.startsAt), event.zone, paper.locale)
  const isWholeEvent = meetings.length === 1 || event.title.toLowerCase() === meeting.title.toLowerCase()
  const subtitle = [isWholeEvent ? "" : meeting.title, day].filter(Boolean).join(" · ")
  const { stamp: _, page: __, ...head } = headOf(paper, paper.t(`dinner.title.${kind}`, { meeting: meeting.title }), "")
  return { ...head, subtitle, heading: event.title }
}

const MARGIN_PART = 0.05

export function sheetOf(size: PaperSize, isLandscape = false): Sheet {
  const { short, long } = paperSheet(size)
  const margin = short * MARGIN_PART
  return isLandscape ? { width: long, height: short, margin } : { width: short, height: long, margin }
}

const DIET_MARK = "*"

/** The meal marks of these people by participation id, and their key. Empty unless the paper has its `diners`. */
export function markMeals(paper: Paper, ids: readonly string[]): { marks: Map<string, string>; key: MarkKey } {
  const diners = paper.diners ?? new Map<string, Diner>()
  // All choices count, so that a reprinted card has the same mark as the others.
  const byDish = mealMarks([...diners.values()].map(({ meal }) => meal).filter((meal) => meal !== undefined))
  const marks = new Map<string, string>()
  const dishes = new Set<string>()
  for (const id of ids) {
    const { meal = "", hasDiet = false } = diners.get(id) ?? {}
    marks.set(id, (byDish.get(meal) ?? "") + (hasDiet ? DIET_MARK : ""))
    dishes.add(meal)
  }
  const key = [...byDish].filter(([dish]) => dishes.has(dish)).map(([text, mark]) => ({ mark, text }))
  const hasDiets = ids.some((id) => diners.get(id)?.hasDiet)
  return { marks, key: hasDiets ? [...key, { mark: DIET_MARK, text: paper.t("dinner.diet") }] : key }
}
