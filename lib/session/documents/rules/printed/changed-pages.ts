import { isSame } from "@/lib/kernel/same"
import type { DocumentInput } from "../../schema"
import type { BuiltDocument } from "../build"
import { indexDocument } from "../name-index"
import type { Paper } from "../paper"
import { signInDocument } from "../sign-in"

/**
 * The sheets of a sign-in list, or the pages of an index, that differ from those printed from `before`. All of them where their heading
 * differs, or where a page has fallen away and cannot be exchanged. Null when none differs.
 */
export function changedPages(paper: Paper, before: Paper, input: DocumentInput): BuiltDocument | null {
  const meetingId = input.meeting ?? ""
  if (input.kind === "index") {
    const [is, was] = [paper, before].map((of) => indexDocument(of, meetingId, input.order, input.size))
    if (!is) return null
    const fits =
      was?.pages.length === is.pages.length &&
      isSame([was.head.title, was.head.subtitle], [is.head.title, is.head.subtitle])
    const data = { ...is, pages: is.pages.filter((page, at) => !fits || !isSame(page, was?.pages[at])) }
    return data.pages.length > 0 ? { template: input.kind, data, tags: false } : null
  }
  const [is, was] = [paper, before].map((of) => signInDocument(of, meetingId, input.turn))
  if (!is) return null
  const kept = was && isSame([was.head.title, was.lines], [is.head.title, is.lines]) ? was.sheets : []
  const data = { ...is, sheets: is.sheets.filter((sheet) => !kept.some((old) => isSame(old, sheet))) }
  return data.sheets.length > 0 ? { template: input.kind, data, tags: false } : null
}
