"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, type ReactNode, useRef, useState } from "react"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { isComposing } from "@/components/ui/is-composing"
import type { RosterRow } from "@/lib/core/people/schema"
import type { AddedCell, AddedColumn } from "@/lib/core/people/schema/columns"
import { AddedControl } from "./added-control"

export function AddedText({ cell }: { cell: AddedCell | undefined }): ReactNode {
  if (!cell) return null
  return (
    <>
      {cell.tone ? <Badge tone={cell.tone}>{cell.text}</Badge> : cell.text}{" "}
      {cell.note ? <Badge tone="amber">{cell.note}</Badge> : null}
    </>
  )
}

type Props = {
  row: RosterRow
  column: AddedColumn
  /** `values` null: nothing changed. */
  onDone: (values: readonly string[] | null, move: "stay" | "down") => void
}

/** An edited cell of an added column: Enter saves and moves down, leaving it saves, Escape cancels. A choice by mouse saves at once. */
export function AddedEditor({ row, column, onDone }: Props): ReactElement {
  const t = useTranslations("people")
  const before = row.cells?.[column.id]?.values ?? []
  const [values, setValues] = useState(before)
  const ended = useRef(false)
  const byKeys = useRef(false)
  const end = (given: readonly string[], move: "stay" | "down"): void => {
    if (ended.current) return
    ended.current = true
    onDone(given.toSorted().join() === before.toSorted().join() ? null : given, move)
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only hears what the control inside leaves
    <div
      // A click on a label must not count as leaving.
      tabIndex={-1}
      className="grid justify-items-start gap-1 outline-none"
      onKeyDown={(event) => {
        event.stopPropagation()
        byKeys.current = true
        if (event.key === "Escape") end(before, "stay")
        if (event.key !== "Enter" || isComposing(event)) return
        event.preventDefault()
        end(values, "down")
      }}
      onPointerDown={() => {
        byKeys.current = false
      }}
      onDoubleClick={(event) => event.stopPropagation()}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || end(values, "stay")}
    >
      <AddedControl
        {...{ column, values }}
        autoFocus
        label={t("table.editCell", { name: row.displayName, field: column.label })}
        onChange={(given) => (column.editor === "one" && !byKeys.current ? end(given, "stay") : setValues(given))}
      />
      {column.editor === "several" ? (
        <Button size="sm" onClick={() => end(values, "stay")}>
          {t("table.saveCell")}
        </Button>
      ) : null}
    </div>
  )
}
