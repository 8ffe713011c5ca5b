import type { SeatingGroup } from "@/lib/seating/schema"
import type { TableSettings } from "@/lib/seating/schema/table"

/** The name of the group or organisation that a table is reserved for; "" if it is not. */
export function reservedFor({ reserved }: TableSettings, groups: readonly SeatingGroup[], tableId: string): string {
  const who = reserved?.find((entry) => entry.tableId === tableId)?.for
  if (!who) return ""
  return "unit" in who ? who.unit : (groups.find(({ id }) => id === who.groupId)?.name ?? "")
}
