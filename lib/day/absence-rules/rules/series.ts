import type { Say } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportTable } from "@/lib/session/documents/schema/report"
import type { AttendanceRecord, Occasion, RecordOrigin } from "../schema/record"
import { OCCASIONS } from "../schema/rule-set"
import { figureColumns, figuresOf, inPeriod } from "./statistics"

/** Which kind of body holds meetings of a kind. Activities and other meetings can be any body's. */
const HELD_BY: Readonly<Record<string, string | undefined>> = {
  session: "congress",
  plenary: "congress",
  delegation: "congress",
  committee: "standing",
}

/**
 * Where a record arose. `entered`: the kind of one that was entered by hand. Such a record is not of the event's body when that
 * body holds no such meetings, as with a plenary of the congress in a sheet of the standing committee.
 */
export function originOf(
  eventId: string,
  body: { id: string; name: string; kind: string } | null,
  entered = "",
): RecordOrigin {
  const own = body && (HELD_BY[entered] ?? body.kind) === body.kind ? body : null
  return { eventId, bodyId: own?.id ?? "", bodyName: own?.name ?? "" }
}

/** The records that the rules count in a meeting of this body: none of another body's meetings. */
export const countedFor = (body: { id: string } | null, records: readonly AttendanceRecord[]): AttendanceRecord[] =>
  records.filter(({ origin }) => !body || !origin?.bodyId || origin.bodyId === body.id)

/** The records of one body's meetings of one kind. Rates of attendance are counted within a series, never across two. */
export type Series = { key: string; bodyId: string; bodyName: string; category: Occasion; records: AttendanceRecord[] }

/** The series that have records in a period, by body and kind. */
export function seriesIn(records: readonly AttendanceRecord[], period: string): Series[] {
  const counted = records.filter((record) => !record.summary && inPeriod(record, period))
  return [...groupedBy(counted, ({ origin }) => origin?.bodyId ?? "")].flatMap(([bodyId, ofBody]) =>
    OCCASIONS.map((category) => ({
      key: `${category}.${bodyId}`,
      bodyId,
      bodyName: ofBody[0]?.origin?.bodyName ?? "",
      category,
      records: ofBody.filter((record) => record.category === category),
    })).filter((series) => series.records.length > 0),
  )
}

/** The series with this key. Without one: that of the event's body, with most records of the event itself, and then with most. */
export function chosenSeries(
  all: readonly Series[],
  key: string,
  pageData: { event: { id: string }; body: { id: string } | null },
): Series | null {
  const isOfBody = ({ bodyId }: Series): number => Number(bodyId === pageData.body?.id)
  const ofEvent = ({ records }: Series): number =>
    records.filter(({ origin }) => origin?.eventId === pageData.event.id).length
  const [likeliest = null] = [...all].sort(
    (a, b) => isOfBody(b) - isOfBody(a) || ofEvent(b) - ofEvent(a) || b.records.length - a.records.length,
  )
  return all.find((series) => series.key === key) ?? likeliest
}

export const seriesName = ({ bodyName, category }: Series, t: Say<"absenceRules">): string =>
  [bodyName, t(`category.${category}`)].filter(Boolean).join(" · ")

/** One row of figures for each series. */
export const seriesTable = (all: readonly Series[], t: Say<"absenceRules">): ReportTable =>
  reportTable(
    t("series.table"),
    [[t("series.title"), 16], ...figureColumns(t)],
    all.map((series) => [seriesName(series, t), ...figuresOf(series.records)]),
  )

/** One row of figures for each meeting, latest first. */
export function meetingTable(records: readonly AttendanceRecord[], t: Say<"absenceRules">): ReportTable {
  const meetings = [...groupedBy(records, ({ date, meeting }) => `${date} ${meeting}`)].reverse()
  return reportTable(
    t("series.byMeeting"),
    [[t("column.meeting"), 16], ...figureColumns(t)],
    meetings.map(([name, own]) => [name, ...figuresOf(own)]),
  )
}
