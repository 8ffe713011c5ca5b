import { auditWords } from "@/lib/core/audit/queries/words"
import { differences } from "@/lib/core/audit/rules/differences"

/** Kept in audit entries for the program or as proof, and not for reading: ids, drawings, and rules in their stored form. */
const NOT_SHOWN = new Set([
  "assignments",
  "changes",
  "constraints",
  "description",
  "draftRevision",
  "eventId",
  "rule",
  "startsLocal",
])

/** The fields of an audit entry that the log's page would hide by oversight, because they have no word. */
export function fieldsWithoutWords(before: unknown, after: unknown): string[] {
  const { changes } = auditWords("zh-CN")
  return differences(before, after)
    .filter((difference) => changes([difference]).length === 0)
    .map(({ field }) => field)
    .filter((field) => !NOT_SHOWN.has(field.split(".")[0] ?? ""))
}
