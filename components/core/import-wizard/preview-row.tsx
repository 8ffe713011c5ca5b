"use client"

import { useLocale, useTranslations } from "next-intl"
import { Badge, type Tone } from "@/components/ui/badge"
import { classNames } from "@/components/ui/class-names"
import { inputClass } from "@/components/ui/field"
import { fromMinutes } from "@/lib/kernel/interval"
import type { CellProblem, PreviewRow, ReadRow, RowStatus, Severity } from "@/lib/kernel/sheets/import"
import { rowKey } from "@/lib/kernel/sheets/import"
import { dayLabel, spanLabel } from "@/lib/kernel/zoned"
import { HandLines } from "./by-hand"
import { useProblemWords } from "./problem-words"
import type { WizardField } from "./types"

const TONES: Record<RowStatus, Tone> = {
  create: "pine",
  update: "blue",
  unchanged: "neutral",
  error: "seal",
  skipped: "neutral",
}
const MARKS: Record<Severity, string> = { error: "●", warning: "▲", note: "i" }
const TEXT: Record<Severity, string> = { error: "text-seal", warning: "text-amber", note: "text-ink-2" }
const CELL: Record<Severity, string> = {
  error: "bg-seal-soft border-seal",
  warning: "bg-amber-soft border-amber",
  note: "",
}

const worst = (problems: readonly CellProblem[]): Severity | null =>
  problems.some((p) => p.severity === "error")
    ? "error"
    : problems.some((p) => p.severity === "warning")
      ? "warning"
      : null

type Props = {
  row: PreviewRow
  sheetName: string
  /** The zone of the times that were read; null when the rows have no times. */
  zone: string | null
  columns: readonly WizardField[]
  labelOf: (field: string) => string
  answer: string
  busy: boolean
  onAnswer: (id: string) => void
  /** Whether the file counts for a field entered by hand. */
  onTake: (field: string, taken: boolean) => void
  valueWords: (field: string, value: string) => string
}

/** What a row was read as: each day with its times, the room and the people. */
function ReadCell({ read, zone, marked }: { read: ReadRow | undefined; zone: string; marked: boolean }) {
  const t = useTranslations("import.read")
  const locale = useLocale()
  if (!read) return <td />
  return (
    <td className={classNames("min-w-44", marked ? "bg-amber-soft" : "")}>
      {read.times.length === 0 ? <span className="text-ink-2">{t("noTime")}</span> : null}
      {read.times.map(({ from, to }) => (
        <span key={from} className="block whitespace-nowrap">
          {dayLabel(fromMinutes(from), zone, locale)} {spanLabel(fromMinutes(from), fromMinutes(to), zone, locale)}
        </span>
      ))}
      {[read.room, read.people].filter(Boolean).map((text) => (
        <span key={text} className="block text-[13px] text-ink-2">
          {text}
        </span>
      ))}
    </td>
  )
}

/** A row of the file with what would happen to it. Problems are marked and explained below. */
export function PreviewLines(props: Props) {
  const { row, sheetName, zone, columns, labelOf, answer, busy, onAnswer, onTake, valueWords } = props
  const t = useTranslations("import")
  const words = useProblemWords()
  const problems = row.problems.filter((problem) => problem.severity !== "note" || row.status === "skipped")
  const notes = row.problems.filter((problem) => problem.severity === "note")
  const { byHand = [] } = row
  const changes = row.changes.filter(({ field }) => !byHand.some((edit) => edit.field === field))
  const explained = problems.length > 0 || changes.length > 0 || byHand.length > 0 || row.candidates
  const reasonId = `why-${rowKey(row)}`
  return (
    <>
      <tr className={explained ? "[&>td]:!border-b-0" : undefined}>
        <td className="whitespace-nowrap text-ink-2">
          {sheetName} {row.cell ?? row.row}
        </td>
        <td>
          <Badge tone={TONES[row.status]} mark>
            {t(`status.${row.status}`)}
          </Badge>
        </td>
        {zone === null ? null : (
          <ReadCell read={row.read} zone={zone} marked={row.problems.some(({ severity }) => severity === "warning")} />
        )}
        {columns.map(({ key }) => {
          const bad = worst(row.problems.filter((problem) => problem.field === key))
          const text = row.cells[key] ?? ""
          return (
            <td key={key} className="min-w-20">
              {bad ? (
                <span
                  aria-describedby={reasonId}
                  className={classNames("inline-block min-w-8 rounded-sm border border-dashed px-1", CELL[bad])}
                >
                  <span aria-hidden="true" className={classNames("mr-1 text-[10px]", TEXT[bad])}>
                    {MARKS[bad]}
                  </span>
                  {text || t("blank")}
                </span>
              ) : (
                text
              )}
              {row.readAs?.[key] === undefined ? null : (
                <span className="whitespace-nowrap text-[13px] text-ink-2"> → {row.readAs[key]}</span>
              )}
            </td>
          )
        })}
      </tr>
      {explained || notes.some((note) => note.field === null) ? (
        <tr>
          <td />
          <td colSpan={columns.length + (zone === null ? 1 : 2)} id={reasonId} className="!pt-0 pb-2">
            {problems.map((problem, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: the problems of a row do not move
              <p key={index} className={classNames("m-0 text-[14px]", TEXT[problem.severity])}>
                <span aria-hidden="true" className="mr-1 text-[10px]">
                  {MARKS[problem.severity]}
                </span>
                {problem.field
                  ? t("labelled", { field: labelOf(problem.field), text: words(problem) })
                  : words(problem)}
              </p>
            ))}
            <HandLines changes={byHand} busy={busy} labelOf={labelOf} valueWords={valueWords} onTake={onTake} />
            {changes.map(({ field, from, to }) => (
              <p key={field} className="m-0 text-[14px]">
                <span className="text-ink-2">{t("labelled", { field: labelOf(field), text: "" })}</span>
                <del className="text-ink-2">{valueWords(field, from) || t("blank")}</del>
                <span aria-hidden="true"> → </span>
                <ins className="text-blue no-underline">{valueWords(field, to) || t("blank")}</ins>
              </p>
            ))}
            {row.candidates ? (
              <label className="mt-1 inline-flex flex-wrap items-center gap-2 text-[14px]">
                {t(row.proposed ? "proposed" : "which")}
                <select
                  className={`${inputClass} !w-auto`}
                  value={answer || row.proposed || ""}
                  disabled={busy}
                  onChange={(e) => onAnswer(e.target.value)}
                >
                  {row.proposed ? null : <option value="">{t("whichNone")}</option>}
                  {row.candidates.map(({ id, label }) => (
                    <option key={id} value={id}>
                      {label}
                    </option>
                  ))}
                  <option value="new">{t("whichNew")}</option>
                </select>
              </label>
            ) : null}
          </td>
        </tr>
      ) : null}
    </>
  )
}
