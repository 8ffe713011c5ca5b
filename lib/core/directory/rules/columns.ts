import type { SheetChoice } from "@/lib/kernel/sheets/import"
import type { Table } from "@/lib/kernel/sheets/sheet"
import type { BodyHead } from "../schema/body"
import { withOfficeColumns } from "./office-phones"
import { withHeadedRoles, withRoleColumn } from "./role-column"

/** The columns of a guessed list of people, as the directory reads them. `body`: whose members they are; null for a phone list. */
export function directoryColumns(
  guessed: SheetChoice,
  tables: readonly Table[],
  body: Pick<BodyHead, "kind"> | null,
): SheetChoice {
  const table = tables[guessed.index]
  if (!table) return guessed
  if (!body) return withOfficeColumns(withHeadedRoles(guessed, table) ?? guessed, tables)
  return withOfficeColumns(
    body.kind === "staff" ? { ...guessed, kind: "STAFF" } : withRoleColumn(guessed, tables),
    tables,
  )
}
