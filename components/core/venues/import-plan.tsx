"use client"

import { useTranslations } from "next-intl"
import { FileNotes } from "@/components/core/import-wizard/file-notes"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { saveTable } from "@/components/ui/save-table"
import { useToast } from "@/components/ui/toasts"
import { useList } from "@/components/ui/use-list"
import type { Change, FieldChange, RoomsImportPlan } from "@/lib/core/venues/rules/import/types"
import { clockText } from "@/lib/kernel/day-minutes"
import { messageOfData } from "@/lib/kernel/sentence"

const TONE = { create: "pine", update: "amber", unchanged: "neutral" } as const
const MOST_PROBLEMS = 200

/** What an import would do, row by row, and the unusable cells. */
export function ImportPlan({ plan }: { plan: RoomsImportPlan }) {
  const t = useTranslations("venues")
  const list = useList()
  const changed = (change: Change) => <Badge tone={TONE[change]}>{t(`import.changes.${change}`)}</Badge>
  const differences = (changes: readonly FieldChange[]) =>
    changes.map(({ field, from, to }) => (
      <span key={field} className="mr-3 text-amber">
        {t("import.difference", {
          field: messageOfData(t, `import.fields.${field}`),
          from: from || "—",
          to: to || "—",
        })}
      </span>
    ))
  const common = useTranslations("import")
  const tell = useToast()
  const fieldOf = (field: string): string => (field === "" ? "" : messageOfData(t, `import.fields.${field}`))
  const save = async () => {
    const saved = await saveTable(t("import.problemFile"), {
      name: t("import.problemFile"),
      columns: [common("sheet.name"), common("rowNumber"), t("import.column"), common("reason")].map((header) => ({
        header,
        width: 20,
      })),
      rows: plan.problems.map(({ sheet, row, field, code, value }) => [
        ...[sheet, row, fieldOf(field)],
        t(`import.problems.${code}`, { value }),
      ]),
    })
    if (!saved) tell(common("notSaved"), "refused")
  }
  return (
    <>
      <FileNotes notes={plan.notes} />
      {plan.problems.length > 0 ? (
        <Panel
          title={t("import.problemsTitle")}
          aside={t("import.problemsLead", { count: plan.problems.length })}
          actions={
            <Button size="sm" onClick={save}>
              {t("import.saveProblems")}
            </Button>
          }
        >
          <ul className="m-0 list-none p-0">
            {plan.problems.slice(0, MOST_PROBLEMS).map((problem) => (
              <li
                key={`${problem.sheet}/${problem.row}/${problem.field}/${problem.code}`}
                className="border-line-2 border-b px-4 py-1.5 text-[14px] last:border-b-0"
              >
                <span className="text-ink-2">{t("import.place", { sheet: problem.sheet, row: problem.row })}</span>{" "}
                {problem.field ? <b className="font-medium">{fieldOf(problem.field)}</b> : null}{" "}
                {t(`import.problems.${problem.code}`, { value: problem.value })}
              </li>
            ))}
          </ul>
        </Panel>
      ) : null}
      <Panel
        title={t("import.roomsTitle")}
        aside={t("import.roomsLead", {
          create: plan.rooms.filter((room) => room.change === "create").length,
          update: plan.rooms.filter((room) => room.change === "update").length,
          unchanged: plan.rooms.filter((room) => room.change === "unchanged").length,
        })}
      >
        <List
          fixed
          label={t("import.roomsTitle")}
          columns={(["state", "venue", "name", "floor", "capacity", "hours", "margins"] as const).map((column) =>
            t(`columns.${column}`),
          )}
          rows={plan.rooms.map(({ venue, change, changes, values }) => ({
            key: `${venue}/${values.name}`,
            cells: [
              changed(change),
              venue,
              <div key="name">
                <b className="font-medium">{values.name}</b>
                {changes.length > 0 ? <div className="text-[13px]">{differences(changes)}</div> : null}
              </div>,
              values.floor,
              list(values.layouts.map(({ layout, capacity }) => t("room.layout", { layout, capacity }))),
              `${clockText(values.opensAt)}–${clockText(values.closesAt)}`,
              `${values.setUpMinutes} / ${values.clearAwayMinutes}`,
            ],
          }))}
        />
      </Panel>
      <Panel title={t("import.othersTitle")}>
        <ul className="m-0 list-none p-0 text-[14px]">
          {plan.venues.map((venue) => (
            <li key={venue.name} className="border-line-2 border-b px-4 py-1.5">
              {changed(venue.change)} {venue.name} <span className="text-ink-2">{venue.address}</span>{" "}
              {differences(venue.changes)}
            </li>
          ))}
          {plan.travel.map(({ from, to, minutes, before, change }) => (
            <li key={`${from}>${to}`} className="border-line-2 border-b px-4 py-1.5 last:border-b-0">
              {changed(change)} {t("import.travelLine", { from, to, minutes })}{" "}
              {change === "update" ? (
                <span className="text-amber">{t("import.travelBefore", { minutes: before ?? 0 })}</span>
              ) : null}
            </li>
          ))}
        </ul>
      </Panel>
    </>
  )
}
