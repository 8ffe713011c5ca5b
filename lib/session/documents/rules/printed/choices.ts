import { type DocumentInput, documentInput, isSmallCard } from "../../schema"
import type { PrintedRecord } from "../../schema/printed"

/** Choices that make a different document. A reprint uses the same ones. */
const KEPT = [
  "size",
  "view",
  "section",
  "tiles",
  "order",
  "cards",
  "ground",
  "posts",
  "part",
  "turn",
  "reading",
  "marks",
  "guests",
  "titles",
] as const

/** The choices that differ from the defaults, as used in URLs and stored with a print. */
export function choicesOf(input: DocumentInput): Record<string, string> {
  const usual = documentInput.parse({ kind: input.kind })
  return Object.fromEntries(KEPT.flatMap((name) => (input[name] === usual[name] ? [] : [[name, input[name]]])))
}

/** The request that prints a recorded document again, whole. Null for one without contents, and for a report. */
export function inputOfPrint({ kind, meetingId, contents }: PrintedRecord): DocumentInput | null {
  const section = contents?.kind === "seats" ? contents.section : ""
  const asked = { ...contents?.choices, kind, section, meeting: meetingId ?? undefined }
  return (contents && documentInput.safeParse(asked).data) ?? null
}

/** True for a poster, table cards and small place cards, unless they are wanted without honorifics. */
export const hasHonorifics = ({ kind, cards, titles }: DocumentInput): boolean =>
  titles !== "none" && (kind === "poster" || kind === "table-cards" || (kind === "name-cards" && isSmallCard(cards)))
