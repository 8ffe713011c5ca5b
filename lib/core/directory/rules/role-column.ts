import { PEOPLE_FIELDS } from "@/lib/core/people/rules/import/fields"
import { isNoPost, isRole } from "@/lib/core/people/rules/import/role"
import type { SheetChoice } from "@/lib/kernel/sheets/import"
import { mapColumns, type Table, textOf } from "@/lib/kernel/sheets/sheet"

const ROLE_HEADING = /^(在?.{0,3}(常委会|委员会|专委会|工委|主任会议)|人大|机构|本会)[内中]?(担任|所任)?(职务|任职)$/

/** A column such as 常委会职务 holds the roles. The other columns are read again without it, because it may have been taken for the post. */
export function withHeadedRoles<Sheet extends SheetChoice>(sheet: Sheet, { rows }: Table): Sheet | null {
  const header = rows[sheet.headerRow] ?? []
  const duty = header.findIndex((cell) => ROLE_HEADING.test(textOf(cell).replace(/\s/g, "")))
  if (duty < 0) return null
  const without = rows.map((row) => row.map((cell, column) => (column === duty ? null : cell)))
  const { mapping, unmapped } = mapColumns(without, sheet.headerRow, PEOPLE_FIELDS)
  return { ...sheet, mapping: { ...mapping, duty }, unmapped }
}

/**
 * A body's list often heads its roles 职务. Where that column holds nothing but roles, it is read as the role in the body, so that
 * it does not replace people's posts. Beside a column of units, 主任 alone is a post there.
 */
export function withRoleColumn<Sheet extends SheetChoice>(sheet: Sheet, tables: readonly Table[]): Sheet {
  const { post, ...others } = sheet.mapping
  const table = tables[sheet.index]
  if (!table || "duty" in others) return sheet
  const headed = withHeadedRoles(sheet, table)
  if (headed || post === undefined) return headed ?? sheet
  const rows = table.rows.slice(sheet.headerRow + 1)
  const words = rows.map((row) => textOf(row[post] ?? null).replace(/\s/g, "")).filter(Boolean)
  const hasUnits = "unit" in others || "unitAndPost" in others
  const areRoles = words.length > 0 && words.every(isRole)
  return areRoles && (!hasUnits || words.some(isNoPost)) ? { ...sheet, mapping: { ...others, duty: post } } : sheet
}
