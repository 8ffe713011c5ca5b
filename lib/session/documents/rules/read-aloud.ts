import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatValues } from "@/lib/core/venues/rules/seat-name"
import { type ReadingOrder, readAloud } from "@/lib/seating/rules/release/read-aloud"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { ReadAloudDocument } from "../schema/lists"
import { headOf, meetingOf, type Paper, placeWords, rankWords, timeWords } from "./paper"

/** 唱读单: row by row, with a box to tick before every name. Null without seats. */
export function readAloudDocument(paper: Paper, meetingId: string, order: ReadingOrder): ReadAloudDocument | null {
  const meeting = meetingOf(paper, meetingId)
  const seating = paper.plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(paper.plan, seating)
  if (!meeting || !seating || !hall || seating.seats.length === 0) return null
  const { t } = paper
  const rows = readAloud(
    { people: paper.plan.people, ...seating },
    hallGeometry(hall.description),
    order,
    paper.assembly,
  )
  const subtitle = [
    timeWords(paper, meeting),
    placeWords(paper, meeting.roomId),
    t(`reading.${order}`),
    rankWords(paper, meetingId),
  ]
  return {
    head: headOf(paper, t("title.readAloud", { meeting: meeting.title }), subtitle.filter(Boolean).join(" · ")),
    rows: rows.map((row) => ({
      title: t("reading.row", seatValues({ section: row.section, row: row.row, label: "", at: row.at })),
      count: [
        t("people", { count: row.lines.length }),
        ...(row.free > 0 ? [t("reading.free", { count: row.free })] : []),
      ].join(" · "),
      lines: row.lines.map(({ label, name }) => ({ seat: t("reading.seat", { label }), name: name || t("companion") })),
    })),
    sign: t("reading.sign"),
  }
}
