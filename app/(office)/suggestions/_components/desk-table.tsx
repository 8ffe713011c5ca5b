"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Badge, type Tone } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { type Paged, useChosenRows } from "@/components/ui/list/tools"
import { Panel } from "@/components/ui/panel"
import type { DeskChoices } from "@/lib/deputies/suggestions/queries/pages"
import type { DeskLine } from "@/lib/deputies/suggestions/rules/desk-steps"
import { DeskSteps } from "./desk-steps"

/** An item with the words of its cells. */
export type DeskRow = { line: DeskLine; badge: { text: string; tone: Tone } } & Record<
  "number" | "title" | "author" | "units" | "remark",
  string
>

const COLUMNS = ["number", "title", "author", "subject", "units", "state"] as const

type Props = { rows: readonly DeskRow[]; choices: DeskChoices }

function ChosenSteps({ rows, choices }: Props): ReactNode {
  const { keys, clear } = useChosenRows()
  return (
    <DeskSteps
      lines={rows.map(({ line }) => line).filter(({ id }) => keys.includes(id))}
      choices={choices}
      onDone={clear}
    />
  )
}

/** The desk's list. A step clears the ticks, so that the next one takes no item unawares. */
export function DeskTable({ rows, choices, paged }: Props & { paged: Paged }) {
  const t = useTranslations("suggestions")

  const cellsOf = ({ line, badge, number, title, author, units, remark }: DeskRow) => [
    <span key="number" className="whitespace-nowrap">
      {number}
    </span>,
    <div key="title">
      <Link href={`/suggestions/items/${line.id}`} className="inline-block min-h-6 font-medium text-blue">
        {title}
      </Link>
      {remark ? <span className="block text-ink-2 text-sm">{remark}</span> : null}
    </div>,
    author,
    line.subject,
    units,
    <Badge key="state" mark={line.isShort} tone={line.isShort ? "amber" : badge.tone}>
      {line.isShort ? t("desk.short") : badge.text}
    </Badge>,
  ]
  return (
    <Panel>
      <List
        label={t("title")}
        columns={COLUMNS.map((column) => t(`columns.${column}`))}
        rows={rows.map((row) => ({ key: row.line.id, cells: cellsOf(row), name: row.title }))}
        paged={paged}
        hint={t("desk.search")}
        empty={t("desk.empty")}
        forChosen={<ChosenSteps rows={rows} choices={choices} />}
      />
      {rows.length > 0 ? <p className="m-0 px-4 py-2 text-ink-2 text-sm">{t("desk.tickHint")}</p> : null}
    </Panel>
  )
}
