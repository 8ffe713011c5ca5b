import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, HallTable } from "@/lib/core/venues/schema"
import { paperSheet } from "@/lib/kernel/paper-size"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { TablePlanDocument } from "../schema/lists"
import { fitSize } from "./fit"
import { assemblyOn, groupNote, headOf, meetingOf, type Paper, peopleById, placeWords, timeWords } from "./paper"

/** Millimetres. The plan grows from its `usual` height until a table is as wide as `table`. */
const PLAN = { width: 178, usual: 92, margins: 72, table: 18 }
const CHAIRS = 1.2
const round = (length: number): number => Math.round(length * 100) / 100

/** 桌次表: the tables with their guests, main table first, and their plan. Null when the meeting has no tables. */
export function tablePlanDocument(paper: Paper, meetingId: string): TablePlanDocument | null {
  const meeting = meetingOf(paper, meetingId)
  const seating = paper.plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(paper.plan, seating)
  if (!meeting || !seating || !hall) return null
  const geometry = hallGeometry(hall.description)
  // A committee around its U or square has a seat chart. Only its banquet is listed by table.
  if (assemblyOn(paper).assembly !== "congress" && !isRoundHall(geometry)) return null
  const atTable = new Map<string, HallGeometry["seats"][number][]>()
  for (const seat of geometry.seats) {
    if (seat.table === undefined) continue
    const known = atTable.get(seat.table)
    if (known) known.push(seat)
    else atTable.set(seat.table, [seat])
  }
  const { t } = paper
  // People see classroom desks and one long table as rows, so a list by table is of no use there. One side of a square is no desk.
  const isDesk = ({ id, shape, y, height }: HallTable): boolean =>
    shape === "long" && (atTable.get(id) ?? []).every((place) => place.y > y + height / 2)
  const areasAround = new Set(
    geometry.tables.filter((table) => !isDesk(table)).map(({ id }) => atTable.get(id)?.[0]?.area),
  )
  const tables = geometry.tables.flatMap((table) => {
    const places = atTable.get(table.id) ?? []
    if (!places[0] || places.length <= 2 || !areasAround.has(places[0].area)) return []
    return { ...table, label: table.label || t("reading.row", seatValues(seatName(places[0]))) }
  })
  if (tables.length < 2) return null
  const people = peopleById(paper)
  const taken = new Map(seating.seats.map((seat) => [seat.seatId, seat]))
  const peopleAt = (table: HallTable) =>
    (atTable.get(table.id) ?? []).flatMap((place) => {
      const seat = taken.get(place.id)
      const person = seat && people.get(seat.participationId)
      if (seating.companions?.includes(place.id)) return [{ seat: place.label, name: t("companion"), note: "" }]
      return seat && person ? [{ seat: seat.label, name: person.name, note: groupNote(paper, person) }] : []
    })
  const listed = [...tables]
    .sort((a, b) => Number(b.main) - Number(a.main))
    .map((table) => {
      const sitting = peopleAt(table)
      const words = { count: sitting.length, of: atTable.get(table.id)?.length ?? 0 }
      return {
        title: [table.label, table.name].filter(Boolean).join(" · "),
        main: table.main,
        count: t("tablePlan.count", words),
        people: sitting,
      }
    })
  const subtitle = [timeWords(paper, meeting), placeWords(paper, meeting.roomId)].filter(Boolean).join(" · ")
  return {
    head: headOf(paper, t("title.tablePlan", { meeting: meeting.title }), subtitle),
    plan: drawnPlan(geometry, tables, (table) => t("people", { count: peopleAt(table).length })),
    tables: listed,
  }
}

/** A plan of the tables alone. With many tables it fills the page. */
function drawnPlan(
  geometry: HallGeometry,
  tables: readonly HallTable[],
  countOf: (table: HallTable) => string,
): TablePlanDocument["plan"] {
  // The chairs are not drawn, so a table takes their space.
  const drawn = tables.map((table) => ({ ...table, width: table.width + CHAIRS, height: table.height + CHAIRS }))
  const wanted = Math.max(PLAN.usual / geometry.height, PLAN.table / Math.min(...drawn.map(({ width }) => width)))
  const scale = Math.min(wanted, PLAN.width / geometry.width, (paperSheet("a4").long - PLAN.margins) / geometry.height)
  const boxed = ({ x, y, width, height }: { x: number; y: number; width: number; height: number }) => ({
    x: round((x - width / 2) * scale),
    y: round((y - height / 2) * scale),
    w: round(width * scale),
    h: round(height * scale),
  })
  const { stage } = geometry
  return {
    width: round(geometry.width * scale),
    height: round(geometry.height * scale),
    stage: stage && {
      ...boxed({ ...stage, x: stage.x + stage.width / 2, y: stage.y + stage.height / 2 }),
      name: stage.name,
    },
    tables: drawn.map((table) => {
      const box = boxed(table)
      return {
        ...box,
        size: Math.min(11, fitSize(table.label, box.w * 0.84, box.h * 0.34)),
        round: table.shape === "round",
        turn: table.shape === "round" ? 0 : (table.angle ?? 0),
        main: table.main,
        label: table.label,
        count: countOf(table),
      }
    }),
  }
}
