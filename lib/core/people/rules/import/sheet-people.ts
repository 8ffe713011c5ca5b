import type { FileNote } from "@/lib/kernel/file-note"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import type { SheetRecord } from "@/lib/kernel/sheets/records"

/** One person as a sheet has them. `problems`: what was doubtful in finding them. `labelled`: their unit stands before a colon. */
export type PersonRecord = SheetRecord & { problems?: readonly CellProblem[]; labelled?: boolean }
export type SheetPeople = {
  people: PersonRecord[]
  /** The lines that only belong to the sheet: 合计, 说明, signatures. */
  remarks: SheetRecord[]
  /** What was assumed to find them. */
  notes: FileNote[]
}
