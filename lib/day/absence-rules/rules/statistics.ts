import type { Say } from "next-intl"
import type { Assembly } from "@/lib/core/events/rules/assembly"
import { groupedBy } from "@/lib/kernel/grouped"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { AttendanceRecord } from "../schema/record"

/** Whether a record lies in "2027", or in its half "2027-1" or "2027-2". One that has only a year lies in neither half. */
export const inPeriod = ({ date, assumed }: Pick<AttendanceRecord, "date" | "assumed">, period: string): boolean =>
  `${date.slice(0, 4)}-${assumed?.includes("yearOnly") ? "" : date.slice(5) < "07" ? 1 : 2}`.startsWith(period)

export const RECORD_FIGURES = ["due", "came", "late", "early", "leave", "absent"] as const

/** Counts records. The base is what somebody had to attend, so whoever took office later is not blamed for the time before. */
export function recordTally(all: readonly AttendanceRecord[]): Record<(typeof RECORD_FIGURES)[number], number> {
  const tally = { due: 0, came: 0, late: 0, early: 0, leave: 0, absent: 0 }
  for (const { standing, approved, summary } of all) {
    if (summary) continue
    tally.due += 1
    tally[standing !== "leave" && standing !== "absent" ? "came" : approved ? "leave" : "absent"] += 1
    if (standing === "late" || standing === "early") tally[standing] += 1
  }
  return tally
}

/** The figures of some records and their rate of attendance in percent, under the headings `figureColumns`. */
export function figuresOf(records: readonly AttendanceRecord[]): number[] {
  const tally = recordTally(records)
  return [...RECORD_FIGURES.map((figure) => tally[figure]), Math.round((1000 * tally.came) / tally.due) / 10]
}

export const figureColumns = (t: Say<"absenceRules">) => [
  ...RECORD_FIGURES.map((figure) => [t(`figure.${figure}`), 4] as const),
  [t("figure.rate"), 6] as const,
]

type Somebody = { readonly personId: string; readonly name: string; readonly groupName: string }

/**
 * The figures of a period by delegation and by person, without reasons, so that they can be published. `people`: those of its rows.
 * `byGroup` is null outside a congress when nobody is in a group.
 */
export function attendanceStatistics<P extends Somebody>(
  all: readonly P[],
  records: readonly AttendanceRecord[],
  period: string,
  t: Say<"absenceRules">,
  assembly: Assembly,
) {
  const byPerson = groupedBy(
    records.filter((record) => !record.summary && inPeriod(record, period)),
    ({ person }) => person,
  )
  const groups = groupedBy(
    all.filter(({ personId }) => byPerson.has(personId)),
    ({ groupName }) => groupName,
  )
  const people = [...groups.values()].flat()
  const figures = (some: readonly P[]) => figuresOf(some.flatMap(({ personId }) => byPerson.get(personId) ?? []))
  const columns = figureColumns(t)
  const hasGroups = assembly === "congress" || people.some(({ groupName }) => groupName !== "")
  const group = t("column.group", { assembly })
  return {
    people,
    byGroup: hasGroups
      ? reportTable(
          t("byGroup", { assembly }),
          [[group, 12], ...columns],
          [...groups].map(([name, members]) => [name, ...figures(members)]),
        )
      : null,
    byPerson: reportTable(
      t("byPerson"),
      [[t("column.name"), 8], ...(hasGroups ? [[group, 8] as const] : []), ...columns],
      people.map((person) => [person.name, ...(hasGroups ? [person.groupName] : []), ...figures([person])]),
    ),
  }
}
