import { isNoPost, isRole } from "@/lib/core/people/rules/import/role"
import type { SheetChoice } from "@/lib/kernel/sheets/import"
import { type Table, textOf } from "@/lib/kernel/sheets/sheet"

/**
 * A body's list often heads its roles 职务. Where that column holds nothing but roles, it is read as the role in the body, so that
 * it does not replace people's posts. Beside a column of units, 主任 alone is a post there.
 */
export function withRoleColumn<Sheet extends SheetChoice>(sheet: Sheet, tables: readonly Table[]): Sheet {
  const { post, ...others } = sheet.mapping
  if (post === undefined || "duty" in others) return sheet
  const rows = tables[sheet.index]?.rows.slice(sheet.headerRow + 1) ?? []
  const words = rows.map((row) => textOf(row[post] ?? null).replace(/\s/g, "")).filter(Boolean)
  const hasUnits = "unit" in others || "unitAndPost" in others
  const areRoles = words.length > 0 && words.every(isRole)
  return areRoles && (!hasUnits || words.some(isNoPost)) ? { ...sheet, mapping: { ...others, duty: post } } : sheet
}
