import { type KeyboardEvent, useRef, useState } from "react"

const MOVES: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-10, 0],
  PageDown: [10, 0],
  Home: [0, -99],
  End: [0, 99],
}

type Size = { rows: number; columns: number; firstColumn: number }
type Keys = { select: (row: number) => void; open: (row: number, column: number) => void }

/** A grid with one tab stop: arrow keys move between cells, Enter or F2 opens a cell, Space selects its row. */
export function useGridKeys({ rows, columns, firstColumn }: Size, { select, open }: Keys) {
  const body = useRef<HTMLTableSectionElement>(null)
  const [at, setAt] = useState({ row: 0, column: 1 })
  const current = { row: Math.min(at.row, rows - 1), column: Math.min(at.column, columns) }
  const go = (row: number, column: number) => {
    const next = {
      row: Math.max(0, Math.min(rows - 1, row)),
      column: Math.max(firstColumn, Math.min(columns, column)),
    }
    setAt(next)
    body.current?.querySelector<HTMLElement>(`[data-cell="${next.row}-${next.column}"]`)?.focus()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const move = MOVES[event.key]
    if (move) go(current.row + move[0], current.column + move[1])
    else if (event.key === " ") select(current.row)
    else if (event.key === "Enter" || event.key === "F2") open(current.row, current.column)
    else return
    event.preventDefault()
  }
  const cellProps = (row: number, column: number) => ({
    "data-cell": `${row}-${column}`,
    tabIndex: current.row === row && current.column === column ? 0 : -1,
    onFocus: () => setAt({ row, column }),
  })
  return { body, go, onKeyDown, cellProps }
}
