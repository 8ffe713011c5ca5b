import { JOIN_FIELDS, type SomeJoinDetails } from "@/lib/kernel/joining/details"
import { LOCALES } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { joinLines } from "../rules/online"

/**
 * The stored text of a single meeting's notice, with the joining details that its reader may have now in place of those that it was
 * sent with. Without `present` it has none.
 */
export function withPresentJoinDetails(body: string, present: SomeJoinDetails = {}): string {
  let lines = body.split("\n")
  let hadDetails = false
  // The text is in the language that the office had then.
  for (const locale of LOCALES) {
    const t = wordsFor(locale, "changes")
    const labels = JOIN_FIELDS.map((field) => t(`join.${field}`, { value: "" }))
    const isDetail = (line: string): boolean => labels.some((label) => line.startsWith(label))
    const first = lines.findIndex(isDetail)
    lines = lines.flatMap((line, at) => (at === first ? joinLines(present, t) : isDetail(line) ? [] : line))
    hadDetails ||= first >= 0
  }
  return [...lines, ...(hadDetails ? [] : joinLines(present, wordsFor(officeLocale(), "changes")))].join("\n")
}
