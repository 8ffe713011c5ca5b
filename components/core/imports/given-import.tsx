"use client"

import { type ReactNode, useEffect, useRef } from "react"
import { PreviewScope } from "@/components/ui/preview-scope"
import type { Answers, Counts, Preview } from "@/lib/core/imports/schema/preview"
import { ConfirmButton, Previewed, useCounted } from "./previewed"
import { Reading } from "./reading"
import { type ImportActions, useImporter } from "./use-importer"

type Props<To> = ImportActions<To> & {
  file: File
  answers: Answers
  onDone: (counts: Counts) => void
  /** Whether the first preview is confirmed without the user. */
  confirmsIf?: (preview: Preview) => boolean
}

/** The preview and the confirmation of a file that the page has already. */
export function GivenImport<To>({ file, answers, onDone, confirmsIf, ...actions }: Props<To>): ReactNode {
  const counted = useCounted()
  const run = useImporter(actions, onDone)
  const { preview } = run
  // biome-ignore lint/correctness/useExhaustiveDependencies: the file is given once
  useEffect(() => run.take(file, answers), [])
  const isJudged = useRef(false)
  useEffect(() => {
    if (!preview || run.busy || isJudged.current) return
    isJudged.current = true
    if (confirmsIf?.(preview)) run.confirm()
  })
  return (
    <div className="flex flex-col gap-4">
      <PreviewScope>
        {preview ? (
          <div className="flex flex-wrap items-center justify-between gap-3">
            <span role="status">{counted(preview.counts, preview.removed)}</span>
            <ConfirmButton run={run} preview={preview} />
          </div>
        ) : null}
        {run.busy && !preview ? <Reading /> : null}
        <Previewed run={run} staysPut />
      </PreviewScope>
    </div>
  )
}
