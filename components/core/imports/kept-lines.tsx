import type { ReactNode } from "react"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"

/** The kept columns of a record, each behind its heading. */
export const KeptLines = ({ kept = [] }: { kept?: KeptColumns }): ReactNode =>
  kept.map(({ heading, text }) => (
    <span key={heading} className="block whitespace-pre-line break-words text-[14px]">
      <span className="text-ink-2">{heading}</span> {text}
    </span>
  ))

/** What the search of a list finds in them. */
export const keptTerms = (kept: KeptColumns): string => kept.map(({ text }) => text).join("\n")
