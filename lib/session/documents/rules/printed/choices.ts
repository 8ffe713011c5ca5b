import { type DocumentAsk, documentAsk } from "../../schema"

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
] as const

/** The choices that differ from the defaults, as used in URLs and stored with a print. */
export function choicesOf(ask: DocumentAsk): Record<string, string> {
  const usual = documentAsk.parse({ kind: ask.kind })
  return Object.fromEntries(KEPT.flatMap((name) => (ask[name] === usual[name] ? [] : [[name, ask[name]]])))
}
