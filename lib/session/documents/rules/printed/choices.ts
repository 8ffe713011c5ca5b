import { type DocumentInput, documentInput } from "../../schema"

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
