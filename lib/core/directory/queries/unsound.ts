import { valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import type { Tx } from "@/lib/platform/db"

/** Whether these changes have left somebody a member of a body twice on one day, or a member after their death. No constraint forbids that. */
export async function hasUnsoundMembership(tx: Tx, rows: readonly RowChange[]): Promise<boolean> {
  const [found] = await tx.$queryRaw<{ unsound: boolean }[]>`
    SELECT EXISTS (
      SELECT FROM "BodyMember" member
      WHERE (id = ANY(${valuesIn(rows, "BodyMember", "id")}) OR "personId" = ANY(${valuesIn(rows, "Death", "personId")})) AND (
        "untilDay" IS NULL AND EXISTS (SELECT FROM "Death" WHERE "personId" = member."personId")
        OR EXISTS (SELECT FROM "BodyMember" other
          WHERE other.id <> member.id AND other."bodyId" = member."bodyId" AND other."personId" = member."personId"
            AND other."fromDay" <= coalesce(member."untilDay", '9') AND member."fromDay" <= coalesce(other."untilDay", '9')))
    ) AS unsound`
  return found?.unsound === true
}
