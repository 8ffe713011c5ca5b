import { seatedPeople } from "@/lib/core/meetings/rules/needs-seat"
import { onSiteOf } from "@/lib/core/meetings/rules/remote"
import { hasLeftList } from "@/lib/core/people/rules/entry-kind"
import { storedDiet } from "@/lib/core/people/rules/needs"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import { groupedBy } from "@/lib/kernel/grouped"
import { clauses } from "@/lib/kernel/listed"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { ReportPaper, ReportTable } from "../schema/report"
import { findDinner } from "./dinner/dinner"
import { absencesOf, meetingOf, type Paper, placeWords, timeWords, toldApart } from "./paper"

type Needs = { readonly diet: string; readonly access: string; readonly meal?: string }
type Place = { readonly id: string; readonly place: string; readonly seat: string }

/** A stored diet without the clauses that only repeat the chosen dish. */
export function dietBeyondDish(diet: string, meal = ""): string {
  const keyOf = (text: string): string => storedDiet(text.trim()).toLowerCase()
  const parts = diet.split(/[;；]/).map((part) => part.trim())
  const others = parts.filter((part) => keyOf(part) !== keyOf(meal))
  return others.length === parts.length ? diet : clauses(others, diet.includes("；") ? "zh-CN" : "en")
}

/** Where these people sit, in the order of the hall. Those without a seat come last. */
function findPlaces(paper: Paper, meetingId: string, ids: ReadonlySet<string>): Place[] {
  const { plan, t } = paper
  const seating = plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(plan, seating)
  const occupants = new Map(seating?.seats.map(({ seatId, participationId }) => [seatId, participationId]))
  const tables = findDinner(paper, meetingId)?.tables
  const tableNames = new Map(tables?.map(({ id, name }) => [id, name]))
  const seats = tables?.flatMap(({ guests }) => guests.map(({ seat }) => seat))
  const seated = (seats ?? (hall ? hallGeometry(hall.description).seats : [])).flatMap((seat) => {
    const id = occupants.get(seat.id)
    if (id === undefined || !ids.has(id)) return []
    const { section, row, at } = seatValues(seatName(seat))
    return {
      id,
      place: [section, t("catering.place", { row, at }), tableNames.get(seat.table ?? "")].filter(Boolean).join(" · "),
      seat: seat.label,
    }
  })
  const seatedIds = new Set(seated.map(({ id }) => id))
  const others = [...ids].filter((id) => !seatedIds.has(id))
  return [...seated, ...others.map((id) => ({ id, place: t("catering.noSeat"), seat: "" }))]
}

/** Each text with the number of people who gave it, whatever its capitals, the most common first. */
function countAlike(texts: readonly string[]): [text: string, count: number][] {
  const given = texts.map((text) => text.trim()).filter(Boolean)
  return [...groupedBy(given, (text) => text.toLowerCase()).values()]
    .map((same): [string, number] => [same[0] ?? "", same.length])
    .sort((a, b) => b[1] - a[1])
}

/** How many of each diet every table needs. Tables without any are left out. */
function dietsByTable({ t }: Paper, byPlace: readonly [string, readonly Needs[]][]): ReportTable[] {
  const rows = byPlace.flatMap(([place, group]) =>
    countAlike(group.map(({ diet }) => diet)).map((counted) => [place, ...counted]),
  )
  const columns = [
    { header: t("catering.columns.where"), width: 20 },
    { header: t("catering.columns.diet"), width: 48 },
    { header: t("catering.columns.people"), width: 14 },
  ]
  return rows.length > 0 ? [{ kind: "table", title: t("catering.dietsByTable"), columns, rows }] : []
}

/** A row for each dish at each table, with the seats and names of those who have chosen it. */
function guestsByDish(paper: Paper, guests: readonly (Place & Needs)[]): ReportTable {
  const { t, locale } = paper
  const rows = [...groupedBy(guests, ({ place }) => place)].flatMap(([place, group]) =>
    [...groupedBy(group, ({ meal }) => meal ?? t("catering.noMeal"))]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([dish, diners]) => {
        const names = diners.map(({ id, seat }) => `${seat}\u00a0${toldApart(paper, id)}`.trim())
        return [place, dish, clauses(names, locale)]
      }),
  )
  const columns = [
    { header: t("catering.columns.where"), width: 18 },
    { header: t("catering.columns.meal"), width: 12 },
    { header: t("catering.columns.guests"), width: 64 },
  ]
  return { kind: "table", title: t("catering.mealsBySeat"), columns, rows }
}

const hasChart = ({ plan }: Paper, meetingId: string): boolean =>
  plan.seating.some((chart) => chart.meetingId === meetingId)

/** Where people sit as they like, the tables have no columns for places and seats. */
function fitToSeating(paper: Paper, meetingId: string, tables: ReportTable[]): ReportTable[] {
  if (hasChart(paper, meetingId)) return tables
  const dropped = [paper.t("catering.columns.where"), paper.t("catering.columns.seat")]
  return tables.map((table) => {
    const isKept = (_: unknown, at: number): boolean => at > 1 || !dropped.includes(table.columns[at]?.header ?? "")
    return { ...table, columns: table.columns.filter(isKept), rows: table.rows.map((row) => row.filter(isKept)) }
  })
}

const countRow = (label: string, group: readonly Needs[]): (string | number)[] => [
  label,
  group.length,
  group.filter(({ diet }) => diet !== "").length,
  group.filter(({ access }) => access !== "").length,
]

const subtitleOf = (paper: Paper, meeting: SnapshotMeeting): string =>
  [
    paper.plan.event.title !== meeting.title && paper.plan.event.title,
    timeWords(paper, meeting),
    placeWords(paper, meeting.roomId),
    paper.t("catering.confidential"),
  ]
    .filter(Boolean)
    .join(" · ")

/**
 * The caterer's list of one meeting, and whom it names: people with a need, or everybody where dishes are chosen. `needs` is by
 * participation id. Where dishes are chosen, `report` is kept short, and `detailed` has a row for each guest and all totals.
 */
export function cateringList(
  paper: Paper,
  meetingId: string,
  needs: ReadonlyMap<string, Needs>,
): { report: ReportPaper; detailed: ReportTable[]; people: string[] } | null {
  const meeting = meetingOf(paper, meetingId)
  if (!meeting) return null
  const { t } = paper
  const { away, substitutes } = absencesOf(paper, meeting)
  const coming = new Set(
    onSiteOf(meeting, paper.plan.people, [...seatedPeople(meeting), ...substitutes]).filter((id) => !away.has(id)),
  )
  const guests = findPlaces(paper, meetingId, coming).map((place) => ({
    ...place,
    ...(needs.get(place.id) ?? { diet: "", access: "" }),
  }))
  const named = guests.filter(({ diet, access }) => diet !== "" || access !== "")
  const column = (key: "where" | "seat" | "name" | "diet" | "access" | "people" | "meal", width: number) => ({
    header: t(`catering.columns.${key}`),
    width,
  })
  const meals = [...new Set(guests.flatMap(({ meal }) => meal ?? []))].sort()
  const dishes = meals.length > 0 && guests.some(({ meal }) => !meal) ? [...meals, undefined] : meals
  const mealRow = (label: string, group: readonly Needs[]): (string | number)[] => [
    label,
    ...dishes.map((dish) => group.filter(({ meal }) => meal === dish).length),
  ]
  const byPlace = hasChart(paper, meetingId) ? [...groupedBy(guests, ({ place }) => place)] : []
  const withTotal = [...byPlace, [t("catering.total"), guests] as const]
  const mealColumns = [
    column("where", 20),
    ...dishes.map((dish) => ({ header: dish ?? t("catering.noMeal"), width: 14 })),
  ]
  const ofMeals: ReportTable[] = [
    {
      kind: "table",
      title: t("catering.meals"),
      columns: mealColumns,
      rows: withTotal.map(([place, group]) => mealRow(place, group)),
    },
    {
      kind: "table",
      title: t("catering.mealsBySeat"),
      columns: [column("where", 12), column("seat", 6), column("name", 22), column("meal", 24), column("diet", 30)],
      rows: guests.map(({ id, place, seat, meal, diet }) => [
        place,
        seat,
        toldApart(paper, id),
        meal ?? t("catering.noMeal"),
        diet,
      ]),
    },
  ]
  const detailed: ReportTable[] = [
    ...(meals.length > 0 ? ofMeals.slice(0, 1) : []),
    ...dietsByTable(paper, byPlace),
    {
      kind: "table",
      title: t("catering.needs"),
      columns: [column("where", 12), column("seat", 6), column("name", 22), column("diet", 30), column("access", 24)],
      rows: named.map(({ id, place, seat, diet, access }) => [place, seat, toldApart(paper, id), diet, access]),
    },
    {
      kind: "table",
      title: t("catering.counts"),
      columns: [column("where", 20), column("people", 14), column("diet", 14), column("access", 14)],
      rows: withTotal.map(([place, group]) => countRow(place, group)),
    },
    ...(["diet", "access"] as const).flatMap((need): ReportTable[] => {
      const rows = countAlike(guests.map((guest) => guest[need]))
      if (rows.length === 0) return []
      return [
        { kind: "table", title: t(`catering.totals.${need}`), columns: [column(need, 48), column("people", 14)], rows },
      ]
    }),
    ...(meals.length > 0 ? ofMeals.slice(1) : []),
  ]
  const short: ReportTable[] = [
    {
      kind: "table",
      title: t("catering.meals"),
      columns: [...mealColumns, { header: t("catering.total"), width: 10 }],
      rows: withTotal.map(([place, group]) => [...mealRow(place, group), group.length]),
    },
    {
      kind: "table",
      title: t("catering.needs"),
      columns: [
        column("where", 12),
        column("seat", 6),
        column("name", 20),
        column("meal", 14),
        column("diet", 22),
        column("access", 20),
      ],
      rows: named.map(({ id, place, seat, meal, diet, access }) => [
        place,
        seat,
        toldApart(paper, id),
        meal ?? t("catering.noMeal"),
        diet,
        access,
      ]),
    },
    guestsByDish(paper, guests),
  ]
  return {
    report: {
      title: t("catering.title", { meeting: meeting.title }),
      subtitle: subtitleOf(paper, meeting),
      blocks: fitToSeating(paper, meetingId, meals.length > 0 ? short : detailed),
    },
    detailed: fitToSeating(paper, meetingId, detailed),
    people: (meals.length > 0 ? guests : named).map(({ id }) => id),
  }
}

/** The plan with everybody added to a meeting whom the draft has there. Who attends online is as in the draft, and seats stay the plan's. */
export function withLateGuests(plan: Paper["plan"], draft: Paper["plan"]): Paper["plan"] {
  const known = new Set(plan.people.map(({ id }) => id))
  const formerIds = new Set(draft.people.filter(hasLeftList).map(({ id }) => id))
  const meetings = plan.meetings.map((meeting) => {
    const current = draft.meetings.find(({ id }) => id === meeting.id) ?? meeting
    const guests = seatedPeople(current)
    const isGuest = (id: string): boolean => guests.has(id) || !formerIds.has(id)
    return {
      ...meeting,
      attend: [...new Set([...meeting.attend, ...guests])].filter(isGuest),
      chair: meeting.chair.filter(isGuest),
      speak: meeting.speak.filter(isGuest),
      away: [
        ...(meeting.away ?? []).filter(({ participationId }) => !guests.has(participationId)),
        ...(current.away ?? []),
      ],
    }
  })
  const online = new Map(draft.people.map(({ id, attendsOnline }) => [id, attendsOnline]))
  const people = plan.people.map((person) =>
    online.has(person.id) ? { ...person, attendsOnline: online.get(person.id) } : person,
  )
  return { ...plan, meetings, people: [...people, ...draft.people.filter(({ id }) => !known.has(id))] }
}
