import type { ReactNode } from "react"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"

/** The kept columns of a record, below its name in a list. */
export function KeptLines({ kept }: { kept: KeptColumns }): ReactNode {
  return kept.map(({ heading, text }) => (
    <span
      key={heading}
      className="block whitespace-pre-line break-words text-ink-2 text-sm"
    >{`${heading} ${text}`}</span>
  ))
}

/** What the search of a list finds in them. */
export const keptTerms = (kept: KeptColumns): string => kept.map(({ text }) => text).join("\n")
