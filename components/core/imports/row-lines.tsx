"use client"

import { useLocale, useTranslations } from "next-intl"
import { type FormEvent, type ReactNode, useState } from "react"
import { Badge, type Tone } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { inputClass } from "@/components/ui/field"
import { PreviewForm } from "@/components/ui/preview-scope"
import type { ImporterWords } from "@/lib/core/imports/rules/wording"
import {
  KEEP,
  KEYS,
  OMIT,
  type PreviewCell,
  type PreviewColumn,
  type PreviewRow,
  READ,
  type RowStatus,
  SHOWN_CHARACTERS,
  type Shown,
  SKIP,
} from "@/lib/core/imports/schema/preview"
import { listed } from "@/lib/kernel/listed"
import { isSame } from "@/lib/kernel/same"
import type { Severity } from "@/lib/kernel/sheets/import"
import type { Answering } from "./use-importer"

/** Green is for what will be imported as new, and for nothing else. */
const TONES: Readonly<Record<RowStatus, Tone>> = {
  create: "pine",
  update: "blue",
  unchanged: "neutral",
  joined: "neutral",
  waiting: "amber",
  error: "seal",
  skipped: "neutral",
}
const TEXT: Readonly<Record<Severity, string>> = { error: "text-seal", warning: "text-amber", note: "text-ink-2" }
const MARKS: Readonly<Record<Severity, string>> = { error: "● ", warning: "▲ ", note: "" }

/** A text of so many characters, such as a day or a number, stays on its line. */
const SHORT = 11

export const writtenOf = (cell: PreviewCell): string => (typeof cell === "string" ? cell : cell.written)

type Props = {
  row: PreviewRow
  /** The name of its sheet, where several are read. */
  sheet: string
  columns: readonly PreviewColumn[]
  /** The fields without a column that are shown. */
  further: readonly string[]
  /** The number of each question, by its key. */
  numbers: ReadonlyMap<string, number>
  words: ImporterWords
  answering: Answering
}

/** The cells of a row as fields, to mend them without going back to the file. */
function Mend({
  row,
  columns,
  words,
  answering,
  close,
}: Pick<Props, "row" | "columns" | "words" | "answering"> & { close: () => void }): ReactNode {
  const t = useTranslations("importer")
  const send = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const mended = row.cells.flatMap((cell, at) => {
      const text = form.get(String(at))
      const typed = typeof text === "string" ? text.replaceAll("\r\n", "\n") : null
      return typed === null || typed === writtenOf(cell) ? [] : [[KEYS.cell(row, at), typed]]
    })
    answering.answerAll(Object.fromEntries(mended))
    close()
  }
  return (
    <PreviewForm className="flex max-w-[80vw] flex-wrap items-end gap-2 py-1" onSubmit={send}>
      {columns.map(({ key, heading, use }, at) => {
        const text = writtenOf(row.cells[at] ?? "")
        const field = { name: String(at), defaultValue: text, maxLength: 4000, className: inputClass }
        return use === OMIT ? null : (
          // biome-ignore lint/a11y/noLabelWithoutControl: either field stands inside it
          <label key={key} className="block w-44 text-[13px] text-ink-2">
            {heading || words.use(use ?? OMIT)}
            {text.length >= SHOWN_CHARACTERS ? (
              <input className={inputClass} placeholder={t("cutShort")} disabled />
            ) : text.includes("\n") ? (
              <textarea {...field} rows={2} />
            ) : (
              <input {...field} />
            )}
          </label>
        )
      })}
      <Button type="submit" disabled={answering.busy}>
        {t("take")}
      </Button>
      <Button
        disabled={answering.busy}
        onClick={() => {
          answering.answer(KEYS.row(row), SKIP)
          close()
        }}
      >
        {t("skipRow")}
      </Button>
    </PreviewForm>
  )
}

/** One row of the file: each value above what the file said, and below it what is wrong or would change. */
export function RowLines({ row, sheet, columns, further, numbers, words, answering }: Props): ReactNode {
  const t = useTranslations("importer")
  const shared = useTranslations("import")
  const locale = useLocale()
  const [isMending, mend] = useState(false)
  const { problems = [], changes = [] } = row
  const joined = (values: readonly Shown[]): string => listed(values.map(words.shown), locale)
  const isExplained = problems.length + changes.length > 0 || isMending
  const [lone, second] = row.cells.map(writtenOf).filter(Boolean)
  const isLine = row.status === "skipped" && lone !== undefined && second === undefined
  const isOwn = answering.answers[KEYS.row(row)] === SKIP

  function cellOf(column: PreviewColumn, at: number): ReactNode {
    const cell = row.cells[at] ?? ""
    const { written, shown, question } =
      typeof cell === "string" ? { written: cell, shown: undefined, question: undefined } : cell
    const value = shown ? joined(shown) : written
    const own = problems.filter(({ field }) => field !== null && field === column.use).map(({ severity }) => severity)
    const colour = own.includes("error") ? "!bg-seal-soft" : question || own.includes("warning") ? "!bg-amber-soft" : ""
    const isAsWritten = value === written || isSame(shown, [{ day: written }])
    const isShort = Math.max(value.length, written.length) <= SHORT
    const isUnread = column.use === OMIT || row.status === "skipped"
    return (
      <td
        key={column.key}
        data-column={column.use === null || column.use === KEEP ? column.heading : words.use(column.use)}
        className={classNames(
          "max-w-80 break-words",
          isShort ? "whitespace-pre" : "whitespace-pre-line sm:min-w-40",
          colour,
          isUnread ? "text-ink-2" : "",
          column.use === OMIT || value + written + colour === "" ? "max-sm:hidden" : "",
        )}
      >
        {value}
        {question ? (
          <span className="ml-1 whitespace-nowrap text-[13px] text-amber">
            {t("seeQuestion", { number: numbers.get(question) ?? 0 })}
          </span>
        ) : null}
        {isAsWritten ? null : (
          <span className="block text-[13px] text-ink-2">
            {t("written", { text: written.replaceAll("\n", "↵") || shared("blank") })}
          </span>
        )}
      </td>
    )
  }

  return (
    <>
      <tr className={isExplained ? "max-sm:!border-b-0 max-sm:!pb-0 [&>td]:!border-b-0" : undefined}>
        <td className="whitespace-nowrap text-ink-2">
          {sheet} {row.cell ?? row.row}
        </td>
        <td className="whitespace-nowrap">
          <Badge tone={TONES[row.status]}>{t(`status.${row.status}`)}</Badge>
          {row.mayRead ? (
            <Button
              tone="quiet"
              size="sm"
              aria-label={t("ofRow", { action: t("readRow"), row: row.row })}
              disabled={answering.busy}
              onClick={() => answering.answer(KEYS.row(row), isOwn ? null : READ)}
            >
              {t("readRow")}
            </Button>
          ) : (
            <Button
              tone="quiet"
              size="sm"
              aria-label={t("ofRow", { action: t("mend"), row: row.row })}
              aria-expanded={isMending}
              onClick={() => mend(!isMending)}
            >
              {t("mend")}
            </Button>
          )}
        </td>
        {isLine ? (
          <td colSpan={columns.length} className="text-ink-2">
            {lone}
          </td>
        ) : (
          columns.map(cellOf)
        )}
        {further.map((field) => (
          <td key={field} data-column={words.use(field)} className="max-sm:empty:hidden">
            {joined(row.further?.[field] ?? [])}
          </td>
        ))}
      </tr>
      {isExplained ? (
        <tr>
          <td className="max-sm:hidden" />
          <td colSpan={columns.length + further.length + 1} className="!pt-0 pb-2 text-[14px]">
            {problems.map((problem) => (
              <p key={JSON.stringify(problem)} className={classNames("m-0", TEXT[problem.severity])}>
                <span aria-hidden="true" className="text-[10px]">
                  {MARKS[problem.severity]}
                </span>
                {words.problem(problem)}
              </p>
            ))}
            {changes.map(({ label, from, to }) => (
              <p key={words.shown(label)} className="m-0">
                <span className="text-ink-2">{shared("labelled", { field: words.shown(label), text: "" })}</span>
                {from === "" ? null : <del className="text-ink-2">{words.shown(from)}</del>}
                {from === "" ? null : <span aria-hidden="true"> → </span>}
                <ins className="text-blue no-underline">{words.shown(to) || shared("blank")}</ins>
              </p>
            ))}
            {isMending ? <Mend {...{ row, columns, words, answering }} close={() => mend(false)} /> : null}
          </td>
        </tr>
      ) : null}
    </>
  )
}
