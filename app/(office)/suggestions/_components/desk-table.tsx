"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Badge } from "@/components/ui/badge"
import { CheckField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import type { DeskChoices } from "@/lib/deputies/suggestions/queries/pages"
import type { DeskLine } from "@/lib/deputies/suggestions/rules/desk-steps"
import { STATE_TONES } from "@/lib/deputies/suggestions/rules/words"
import { DeskSteps } from "./desk-steps"

/** An item with the words of its cells. */
export type DeskRow = { line: DeskLine } & Record<"number" | "title" | "author" | "units" | "remark", string>

const COLUMNS = ["number", "title", "author", "subject", "units", "state"] as const

/** The desk's list. What is ticked stays ticked after a step, so that the next one can follow. */
export function DeskTable({ rows, choices }: { rows: readonly DeskRow[]; choices: DeskChoices }) {
  const t = useTranslations("suggestions")
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set())
  const chosen = rows.map(({ line }) => line).filter(({ id }) => ticked.has(id))
  const tick = (id: string, isTicked: boolean) =>
    setTicked(new Set(isTicked ? [...ticked, id] : [...ticked].filter((other) => other !== id)))
  const cellsOf = ({ line, number, title, author, units, remark }: DeskRow) => [
    <label key="number" className="inline-flex min-h-7 items-center gap-2 whitespace-nowrap">
      <input
        type="checkbox"
        className="h-4 w-4 accent-seal"
        aria-label={t("desk.tick", { title })}
        checked={ticked.has(line.id)}
        onChange={({ target }) => tick(line.id, target.checked)}
      />
      {number}
    </label>,
    <div key="title">
      <Link href={`/suggestions/items/${line.id}`} className="inline-block min-h-6 font-medium text-blue">
        {title}
      </Link>
      {remark ? <span className="block text-ink-2 text-sm">{remark}</span> : null}
    </div>,
    author,
    line.subject,
    units,
    <Badge key="state" mark={line.isShort} tone={line.isShort ? "amber" : STATE_TONES[line.state]}>
      {line.isShort ? t("desk.short") : t(`states.${line.state}`)}
    </Badge>,
  ]
  if (rows.length === 0)
    return <p className="m-0 rounded-lg border border-line bg-white p-4 text-ink-2">{t("desk.empty")}</p>
  return (
    <div className="rounded-lg border border-line bg-white">
      <div className="top-0 z-10 flex flex-wrap items-center gap-2 rounded-t-lg border-line border-b bg-white px-3 py-2 lg:sticky">
        <CheckField
          label={t("desk.tickAll")}
          checked={chosen.length === rows.length}
          onChange={({ target }) => setTicked(new Set(target.checked ? rows.map(({ line }) => line.id) : []))}
        />
        <span className="text-ink-2 text-sm">
          {chosen.length > 0 ? t("desk.ticked", { count: chosen.length }) : t("desk.tickHint")}
        </span>
        <DeskSteps lines={chosen} choices={choices} />
      </div>
      <List
        label={t("title")}
        columns={COLUMNS.map((column) => t(`columns.${column}`))}
        rows={rows.map((row) => ({ key: row.line.id, cells: cellsOf(row) }))}
      />
    </div>
  )
}
