import { reportTable } from "@/lib/documents/rules/report"
import type { ReportBlock } from "@/lib/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/documents/store/report"
import { WORK_AREAS } from "@/lib/findings/schema/areas"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { momentLabel } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { readinessFor } from "../queries/readiness"
import { findingWords } from "../queries/words"
import { isRed } from "../rules/board"
import { CELL_LIGHTS, LIGHT_SIGNS, rowTime, rowTitle } from "../rules/board-words"

/** The board on paper, with all that is not in order and the signatures at the gates. Refuses no_such_event. */
export async function printReadiness(
  actor: UserActor,
  { eventId }: { eventId: string },
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const desk = await readinessFor(actor, eventId)
  if (!desk) return refuse({ code: "no_such_event" })
  const { event, rows, gates, nameOf } = desk
  const { locale } = when
  const t = wordsFor(locale, "readiness")
  const area = wordsFor(locale, "tasks.areas")
  const words = findingWords(locale, event.zone)
  const owners = new Map(
    rows.flatMap(({ cells }) =>
      cells.flatMap((cell) => cell.findings.map((finding) => [finding, finding.ownerId ?? cell.ownerId])),
    ),
  )
  const matrix = rows.map((row) => [
    `${rowTitle(row, t)}\n${rowTime(row, event.zone, locale)}`,
    ...row.cells.map(
      ({ light, count, ownerId }) => `${LIGHT_SIGNS[light]} ${count || ""}\n${light === "none" ? "" : nameOf(ownerId)}`,
    ),
  ])
  const found = desk.findings.map((one) => [
    LIGHT_SIGNS[one.waived ? "waived" : isRed(one) ? "red" : "amber"],
    area(one.area),
    words.finding(one),
    nameOf(owners.get(one) ?? null),
    one.waived ? `${one.waived.userName} · ${one.waived.reason}` : "",
  ])
  const signatures = gates.flatMap(({ row, gate, signed, closed }) =>
    signed
      ? [
          [
            `${rowTitle(row, t)} · ${t(`gates.${gate}`)}`,
            `${signed.byName} ${momentLabel(signed.at, event.zone, locale)}`,
            [signed.reason, closed ? "" : t("reopened")].join(" "),
          ],
        ]
      : [],
  )
  const lists = [
    reportTable(
      t("paper.open"),
      [
        ["", 1],
        [t("paper.area"), 3],
        [t("paper.finding"), 26],
        [t("owner"), 4],
        [t("paper.handled"), 9],
      ],
      found,
    ),
    reportTable(
      t("paper.gates"),
      [
        [t("meeting"), 2],
        [t("paper.signed"), 2],
        [t("reason"), 3],
      ],
      signatures,
    ),
  ]
  const blocks: ReportBlock[] = [
    { kind: "text", text: CELL_LIGHTS.map((light) => `${LIGHT_SIGNS[light]} ${t(`lights.${light}`)}`).join("    ") },
    reportTable("", [[t("meeting"), 3], ...WORK_AREAS.map((one) => [area(one), 1] as const)], matrix),
    ...lists.filter((table) => table.rows.length > 0),
  ]
  // Findings may name anybody.
  const people = desk.snapshot.plan.participants.map(({ id }) => id)
  return handOutReport(
    actor,
    event,
    { report: { title: t("title"), subtitle: event.title, landscape: true, blocks }, people },
    when,
  )
}
