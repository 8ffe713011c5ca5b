"use client"

import { useContext, useEffect, useState } from "react"
import { useToCall } from "@/components/core/notices/telling"
import { useAction } from "@/components/ui/use-action"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import {
  FROM_FILE,
  type ImportChoices,
  type ImportPreview,
  isTakeKey,
  type SheetChoice,
  takeKey,
} from "@/lib/kernel/sheets/import"
import { GivenFileContext } from "./given-file"
import type { WizardProps } from "./types"

const MAX_MB = 10
type Input = { file: File; choices: ImportChoices | null }

const choicesOf = (preview: ImportPreview, resolutions: Record<string, string>): ImportChoices => ({
  sheets: preview.sheets.map(({ index, include, kind, headerRow, mapping }) => ({
    index,
    include,
    kind,
    headerRow,
    mapping: { ...mapping },
  })),
  resolutions,
})

/** The state of an import, from choosing the file to the result. Every change of a choice reads the file again. */
export function useImport<P extends ImportPreview, D>({
  preview: ask,
  confirm,
}: Pick<WizardProps<P, D>, "preview" | "confirm">) {
  const given = useContext(GivenFileContext)
  const sayToCall = useToCall()
  const [file, setFile] = useState<File | null>(given?.file ?? null)
  const [preview, setPreview] = useState<P | null>(null)
  const [resolutions, setResolutions] = useState<Record<string, string>>({})
  const [result, setResult] = useState<D | null>(null)

  const previewing = useAction(
    ({ file: asked, choices }: Input): Promise<Outcome<P>> =>
      asked.size > MAX_MB * 1024 * 1024
        ? Promise.resolve(refuse({ code: "file_too_big", limitMb: MAX_MB }))
        : ask(asked, choices),
    { quiet: true, onDone: setPreview },
  )
  const confirming = useAction(
    (shown: P): Promise<Outcome<D>> =>
      file
        ? confirm(file, choicesOf(shown, resolutions), shown.digest)
        : Promise.resolve(refuse({ code: "file_empty" })),
    {
      quiet: true,
      onDone(done) {
        sayToCall({ toCall: (done as { toCall?: readonly string[] }).toCall ?? [] })
        if (given) given.onDone(preview?.rows.filter(({ status }) => status === "error").length ?? 0)
        else setResult(done)
      },
    },
  )
  // biome-ignore lint/correctness/useExhaustiveDependencies: a given file is read once, when the wizard opens
  useEffect(() => void (given && previewing.run({ file: given.file, choices: given.choices })), [])
  const readAgain = (choices: ImportChoices) => {
    confirming.clear()
    if (file) void previewing.run({ file, choices })
  }

  return {
    /** Whether the page gave the file, so that no other can be chosen. */
    isGiven: given !== null,
    file,
    preview,
    result,
    /** The user's answers for ambiguous rows, by key. */
    resolutions,
    busy: previewing.busy || confirming.busy,
    confirming: confirming.busy,
    refusal: confirming.refusal ?? previewing.refusal,
    /** After a refused confirmation, the file can be read and tried again. */
    mayRetry: preview !== null && confirming.refusal !== null,
    retry: () => {
      if (preview) readAgain(choicesOf(preview, resolutions))
    },
    takeFile: (next: File) => {
      setFile(next)
      setPreview(null)
      setResult(null)
      setResolutions({})
      confirming.clear()
      void previewing.run({ file: next, choices: null })
    },
    changeSheet: (choice: SheetChoice) => {
      if (!preview) return
      const { sheets } = choicesOf(preview, resolutions)
      readAgain({ sheets: sheets.map((sheet) => (sheet.index === choice.index ? choice : sheet)), resolutions })
    },
    /** "" removes the answer. */
    answer: (key: string, id: string) => {
      if (!preview) return
      const { [key]: _, ...others } = resolutions
      const next = id === "" ? others : { ...others, [key]: id }
      setResolutions(next)
      readAgain(choicesOf(preview, next))
    },
    /** For everything entered by hand since the last import: whether the file counts. */
    takeAll: (taken: boolean) => {
      if (!preview) return
      const others = Object.entries(resolutions).filter(([key]) => !isTakeKey(key))
      const next = { ...Object.fromEntries(others), ...(taken ? { [takeKey()]: FROM_FILE } : {}) }
      setResolutions(next)
      readAgain(choicesOf(preview, next))
    },
    confirm: (shown: P) => void confirming.run(shown),
    restart: () => {
      setFile(null)
      setPreview(null)
      setResult(null)
    },
  }
}
export type ImportRun<P extends ImportPreview, D> = ReturnType<typeof useImport<P, D>>
