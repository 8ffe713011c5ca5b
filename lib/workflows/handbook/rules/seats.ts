import type { Say } from "next-intl"
import type { HandbookTable } from "@/lib/core/contracts/handbook"
import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { areMostlyLatin } from "@/lib/session/documents/rules/latin-names"
import { groupWords, type Paper, seatsOf, seatWords, toldApart } from "@/lib/session/documents/rules/paper"
import type { SeatLabel, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { chartRows, NAME_ON_SEAT } from "./chart"

type Seated = HandbookTable["rows"][number] & { readonly person: Participant; readonly seat: SeatLabel }

/** A delegation that sits down the hall is found by its seats in the front row, if they are no more than these. */
const MOST_NAMED = 5
const byLabel = (a: string, b: string): number => a.localeCompare(b, "en", { numeric: true })

/** What helps to find oneself on a chart: where most of each delegation sit, and the seats of those whom a short name does not tell. */
function chartKeys(paper: Paper, t: Say<"handbook">, rows: readonly Seated[]): HandbookTable[] {
  const columns = [
    ["", 1],
    ["", 1],
  ] as const
  const groups = [...groupedBy(rows, ({ person }) => person.groupName || groupWords(paper, person))].flatMap(
    ([key, own]) => {
      const [most = []] = [...groupedBy(own, ({ seat }) => seat.section).values()].sort((a, b) => b.length - a.length)
      const seats = most.map(({ seat }) => seat).sort((a, b) => byLabel(a.row, b.row) || byLabel(a.label, b.label))
      const [front] = seats
      if (!front) return []
      const labels = seats.filter(({ row }) => row === front.row).map(({ label }) => label)
      const last = seats.at(-1)?.row === front.row ? "none" : (seats.at(-1)?.row ?? "")
      const named = labels.length > MOST_NAMED ? "none" : listed(labels, paper.locale)
      return { key, cells: [key, t("rowsIn", { section: front.section, first: front.row, last, seats: named }).trim()] }
    },
  )
  const unclear = rows.filter(({ person, cells }) => [...person.name].length > NAME_ON_SEAT || cells[0] !== person.name)
  return [
    {
      title: t("rowsOfGroups"),
      columns: [
        ["", 1],
        ["", 2],
      ],
      isSummary: true,
      rows: groups.length > 1 ? groups : [],
    },
    { title: t("unclearNames"), columns, abreast: 2, isSummary: true, rows: unclear },
  ]
}

type Shown = { readonly title: string; readonly hallId: string; readonly seats: ReturnType<typeof seatsOf> }

const isPreparatory = ({ kind }: SnapshotMeeting): boolean => kind === "PREPARATORY"

/**
 * A chart of each plenary, the opening's first. One in which most keep their seats from the last chart of its hall lists only the
 * seats that differ, and one that is seated as another says so.
 */
export function seatTables(
  paper: Paper,
  t: Say<"handbook">,
  plenaries: readonly SnapshotMeeting[],
  people: readonly Participant[],
): HandbookTable[] {
  const lastFull = new Map<string, Shown>()
  const abreast = areMostlyLatin(people, paper.assembly) ? 1 : 2
  const shown: Shown[] = []
  const opening = plenaries.filter((meeting) => !isPreparatory(meeting)).slice(0, 1)
  return [...new Set([...opening, ...plenaries])].flatMap((meeting): HandbookTable[] => {
    const { id: meetingId, title } = meeting
    const seating = paper.plan.seating.find((candidate) => candidate.meetingId === meetingId)
    // Seats can be compared only within one layout.
    const hallId = seating?.layout ? JSON.stringify(seating.layout) : seating?.hallId
    const own = seatsOf(paper, meetingId)
    const usual = lastFull.get(hallId ?? "")
    const rows = people.flatMap((person): Seated[] => {
      const seat = own.get(person.id)
      const key = `${meetingId} ${person.id}`
      return seat ? [{ key, cells: [toldApart(paper, person.id), seatWords(paper, seat)], person, seat }] : []
    })
    if (!hallId || rows.length === 0) return []
    const columns = [
      [paper.t("column.name"), 1],
      [paper.t("column.seat"), 1],
    ] as const
    const movedSince = (other?: Shown): Seated[] =>
      rows.filter(({ person, seat }) => other?.seats.get(person.id)?.seatId !== seat.seatId)
    const moved = movedSince(usual)
    const twin = shown.find((other) => other.hallId === hallId && movedSince(other).length === 0)
    const standsFor = { title, columns, rows, rowsAre: "seat" } as const
    const sameAs = moved.length === 0 ? usual : twin
    if (sameAs) {
      const cells = [t("seatsAs", { first: sameAs.title })]
      return [{ title, columns: [["", 1]], rows: [{ key: meetingId, cells }], standsFor }]
    }
    shown.push({ title, hallId, seats: own })
    if (!usual || moved.length * 2 > rows.length) {
      if (!usual || !isPreparatory(meeting)) lastFull.set(hallId, { title, hallId, seats: own })
      const chart = chartRows(paper, meetingId, (section, part, parts) => t("chartPart", { section, part, parts }))
      return chart
        ? [{ title, columns, rows, rowsAre: "seat", chart }, ...chartKeys(paper, t, rows)]
        : [{ title, columns, abreast, rows, rowsAre: "seat" }]
    }
    // The chart would leave them on a seat that another has.
    const taken = new Set(moved.map(({ seat }) => seat.seatId))
    const unseated = people
      .filter(({ id }) => !own.has(id) && taken.has(usual.seats.get(id)?.seatId ?? ""))
      .map(({ id }) => ({ key: `${meetingId} ${id}`, cells: [toldApart(paper, id), t("noSeat")] }))
    const heading = t("seatsBeside", { meeting: title, first: usual.title })
    return [{ title: heading, columns, abreast, rows: [...unseated, ...moved], standsFor }]
  })
}
