import type { ChartRow } from "@/lib/core/contracts/handbook"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { groupedBy } from "@/lib/kernel/grouped"
import { looksFor } from "@/lib/session/documents/rules/chart/looks"
import { isSetAsLatin } from "@/lib/session/documents/rules/fit"
import { type Paper, peopleById } from "@/lib/session/documents/rules/paper"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"

/** Seats that stand side by side on a page, so that a name has 7 points at least. A wider section is cut into parts. */
const MOST_ACROSS = 34
/** Characters of a name that fit a seat. */
export const NAME_ON_SEAT = 4

/**
 * The taken rows of a meeting's hall, from the stage backwards, with bent rows made straight. Null where people sit at tables.
 * `partName` names the nth of several parts of a section.
 */
export function chartRows(
  paper: Paper,
  meetingId: string,
  partName: (section: string, part: number, parts: number) => string,
): ChartRow[] | null {
  const seating = paper.plan.seating.find((own) => own.meetingId === meetingId)
  const hall = hallOfChart(paper.plan, seating)
  if (!seating || !hall) return null
  const taken = new Map(seating.seats.map(({ seatId, participationId }) => [seatId, participationId]))
  const { seats } = hallGeometry(hall.description)
  if (seats.some(({ id, table }) => table !== undefined && taken.has(id))) return null
  const { looks, lookOf } = looksFor(paper, [...taken.values()])
  const people = peopleById(paper)
  // Names run down their seats, which letters cannot.
  if ([...taken.values()].some((id) => isSetAsLatin(people.get(id)?.name ?? "", paper.assembly))) return null
  const isTaken = ({ id }: { id: string }): boolean => taken.has(id)
  return [...groupedBy(seats, ({ area }) => area).values()].flatMap((section) => {
    const rows = [...groupedBy(section, ({ rowIndex }) => rowIndex).values()]
      .filter((row) => row.some(isTaken))
      .sort((a, b) => (a[0]?.y ?? 0) - (b[0]?.y ?? 0))
      .map((row) => row.toSorted((a, b) => a.x - b.x))
    const steps = rows.flatMap((row) => row.slice(1).map(({ x }, at) => x - (row[at]?.x ?? 0)))
    const step = Math.max(0.25, Math.min(1, ...steps))
    const left = Math.min(...rows.map((row) => row[0]?.x ?? 0))
    const across = (Math.max(...rows.map((row) => row.at(-1)?.x ?? 0)) - left) / step + 1
    const parts = Math.ceil(across / MOST_ACROSS)
    const width = across / parts
    return Array.from({ length: Math.max(0, parts) }, (_, part) =>
      rows.map((row) => ({
        section: partName(row[0]?.sectionName ?? "", part + 1, parts),
        label: row[0]?.rowLabel ?? "",
        seats: row
          .map(({ id, label, x }) => {
            const person = people.get(taken.get(id) ?? "")
            const fill = (person && looks[lookOf.get(person.id) ?? -1]?.fill) || "#ffffff"
            const key = person ? `${meetingId} ${person.id}` : ""
            return { key, label, name: person?.name ?? "", fill, x: (x - left) / step - part * width }
          })
          .filter(({ x }) => x >= 0 && x < width),
      })),
    ).flat()
  })
}
