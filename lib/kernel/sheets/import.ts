import type { PlainValue } from "@/lib/kernel/sentence"

export type Severity = "error" | "warning" | "note"

/** `field` null: the problem concerns the whole row. The text is the message `import.problems.<code>` with `data` as arguments. */
export type CellProblem = {
  field: string | null
  code: string
  severity: Severity
  data?: Readonly<Record<string, PlainValue>>
}

export const hasErrors = (problems: readonly CellProblem[]): boolean =>
  problems.some((problem) => problem.severity === "error")
