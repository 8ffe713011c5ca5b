"use client"

import { createContext } from "react"
import type { ImportChoices } from "@/lib/kernel/sheets/import"

/** A file that the page has already, with the sheets to read. `onDone` hears how many rows were left out for errors. */
export type GivenFile = { file: File; choices: ImportChoices | null; onDone: (leftOut: number) => void }

/** Inside this, a wizard opens on the preview of the given file and offers no other. */
export const GivenFileContext = createContext<GivenFile | null>(null)
