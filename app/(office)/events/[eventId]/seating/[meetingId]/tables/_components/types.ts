import type { z } from "zod"
import type { SeatingActions } from "@/components/seating/seat-editor/types"
import type { Outcome } from "@/lib/kernel/outcome"
import type { TablePerson, TableSettings, TableWish, tableSettingsInput } from "@/lib/seating/schema/table"

/** The server actions of the page of tables. */
export type TableActions = Pick<SeatingActions, "move" | "lock" | "turn"> & {
  save: (input: z.input<typeof tableSettingsInput>) => Promise<Outcome<unknown>>
}

export type TablesData = {
  settings: TableSettings
  people: readonly TablePerson[]
  wishes: readonly TableWish[]
  knowsDiets: boolean
}
