"use client"

import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Arrival } from "@/components/ui/arrival"
import { Button } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { useIsPreviewVoid } from "@/components/ui/preview-scope"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { type Counts, openQuestions, type Preview, ROW_STATUSES, writtenBy } from "@/lib/core/imports/schema/preview"
import { phrases } from "@/lib/kernel/listed"
import { Questions } from "./questions"
import { Rows } from "./rows"
import { Shapes } from "./shapes"
import { Sheets } from "./sheets"
import type { ImportRun } from "./use-importer"

/** The sentence that counts the rows of a file, and the people whom it removes. */
export function useCounted(): (counts: Counts, removed?: number) => string {
  const t = useTranslations("importer")
  const locale = useLocale()
  return (counts, removed = 0) =>
    t("counts", {
      removed,
      count: ROW_STATUSES.reduce((sum, status) => sum + counts[status], 0),
      parts: phrases(
        ROW_STATUSES.map((status) => (counts[status] > 0 ? `${t(`status.${status}`)} ${counts[status]}` : "")),
        locale,
      ),
    })
}

export function ConfirmButton({
  run,
  preview,
  label,
}: {
  run: ImportRun
  preview: Preview
  label?: string
}): ReactNode {
  const t = useTranslations("importer")
  const shared = useTranslations("import")
  const open = openQuestions(preview).length
  const written = writtenBy(preview)
  const { counts, removed = 0 } = preview
  const count = counts.create + counts.update
  const action =
    removed > 0
      ? t("confirmRemoval", { count, removed })
      : count > 0
        ? shared("confirm", { count })
        : t("confirmOthers")
  const words = written > 0 ? (label ?? action) : shared("nothing")
  const isVoid = useIsPreviewVoid()
  const isReady = open === 0 && written > 0 && !isVoid
  return (
    <Button tone={isReady ? "primary" : "plain"} busy={run.busy} disabled={!isReady} onClick={run.confirm}>
      {open > 0 ? t("answerFirst", { count: open }) : isVoid ? t("takeFirst") : words}
    </Button>
  )
}

/** What has become of a file: its refusal, or its questions, rows and sheets. With `staysPut`, the page does not scroll to them. */
export function Previewed({
  run,
  staysPut,
  picture,
}: {
  run: ImportRun
  staysPut?: true
  picture?: (preview: Preview) => ReactNode
}): ReactNode {
  const shared = useTranslations("import")
  const refusalWords = useRefusalWords()
  const preview = run.done ? null : run.preview
  const Frame = staysPut ? "div" : Arrival
  return (
    <>
      {run.isWriting ? <Callout>{shared("writing")}</Callout> : null}
      {run.refusal ? (
        <Callout
          tone="seal"
          title={refusalWords(run.refusal)}
          action={
            preview && (
              <Button size="sm" onClick={run.readAgain}>
                {shared("again")}
              </Button>
            )
          }
        >
          {shared("nothingWritten")}
        </Callout>
      ) : null}
      {preview ? (
        <Frame className="flex flex-col gap-4">
          <Questions preview={preview} answering={run} />
          <Shapes sheets={preview.sheets} answering={run} />
          {picture?.(preview)}
          <Rows preview={preview} answering={run} />
          <Sheets sheets={preview.sheets} answering={run} />
        </Frame>
      ) : null}
    </>
  )
}
