import type { ReactNode } from "react"
import type { Outcome } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview } from "@/lib/kernel/sheets/import"

export type WizardField = { key: string; label: string; required?: boolean }

/** A choice that does not belong to a row, by its key; "" removes it. */
export type Choosing = {
  choices: Readonly<Record<string, string>>
  choose: (key: string, value: string) => void
  busy: boolean
}

export type WizardProps<P extends ImportPreview, D> = {
  /** The possible columns of a file, in display order. */
  fields: readonly WizardField[]
  /** The possible kinds of a sheet; undefined when there is only one. */
  kinds?: readonly { value: string; label: string }[]
  /** A sentence about the expected file. */
  lead: ReactNode
  preview: (file: File, choices: ImportChoices | null) => Promise<Outcome<P>>
  confirm: (file: File, choices: ImportChoices, digest: string) => Promise<Outcome<D>>
  /** Shown beside the counts: new groups, people missing in the file … */
  aside?: (preview: P, choose: Choosing) => ReactNode
  /** Further accepted file types, as for a file input. */
  accept?: string
  /** Why the import cannot be confirmed yet; null = it can. */
  blocked?: (preview: P) => string | null
  /** Whether there is something to import besides the counted rows. */
  worthConfirming?: (preview: P) => boolean
  /** Shown after the import. */
  done: (result: D) => ReactNode
  /** The text of a code: ("sex", "MALE") → 男. */
  valueWords?: (field: string, value: string) => string
}
