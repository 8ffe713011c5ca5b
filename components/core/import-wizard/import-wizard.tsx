"use client"

import { useTranslations } from "next-intl"
import { Arrival } from "@/components/ui/arrival"
import { Button } from "@/components/ui/button"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import type { ImportPreview } from "@/lib/kernel/sheets/import"
import { ByHand } from "./by-hand"
import { FileDrop } from "./file-drop"
import { FileNotes } from "./file-notes"
import { countOf, PreviewTable } from "./preview-table"
import { Reading } from "./reading"
import { SheetEditor } from "./sheet-editor"
import type { WizardProps } from "./types"
import { type ImportRun, useImport } from "./use-import"

/**
 * The steps of an import: file, sheets and columns, preview of every row, confirmation. The server keeps nothing in
 * between: the browser holds the file and sends it again. Every change of a choice updates the preview.
 */
export function ImportWizard<P extends ImportPreview, D>(props: WizardProps<P, D>) {
  const t = useTranslations("import")
  const words = useRefusalWords()
  const run = useImport(props)
  const { file, preview, busy, confirming } = run
  if (run.result !== null && file)
    return (
      <Arrival>
        <Panel title={t("step.done")} padded>
          {props.done(run.result)}
          <div className="mt-4">
            <Button onClick={run.restart}>{t("another")}</Button>
          </div>
        </Panel>
      </Arrival>
    )
  // Programmes and calendars have fixed fields, so there are no columns to choose.
  const sheets = preview?.sheets.filter(({ head }) => head.length > 0) ?? []
  return (
    <div className="flex flex-col gap-4">
      <Panel title={t("step.file")} aside={props.lead} padded>
        {run.isGiven ? file?.name : <FileDrop file={file} busy={busy} accept={props.accept} onFile={run.takeFile} />}
        {confirming ? (
          <p role="status" className="mt-2 mb-0 text-ink-2">
            {t("writing")}
          </p>
        ) : null}
        {busy && !confirming ? <Reading /> : null}
      </Panel>
      {run.refusal ? (
        <Callout
          tone="seal"
          title={words(run.refusal)}
          action={
            run.mayRetry ? (
              <Button size="sm" onClick={run.retry}>
                {t("again")}
              </Button>
            ) : undefined
          }
        >
          {t("nothingWritten")}
        </Callout>
      ) : null}
      {preview ? (
        <Arrival key={file ? `${file.name}-${file.lastModified}` : ""} className="flex flex-col gap-4">
          {sheets.length > 0 ? (
            <Panel title={t("step.sheets")} aside={t("sheetsLead")}>
              {sheets.map((sheet) => (
                <SheetEditor
                  key={sheet.index}
                  sheet={sheet}
                  fields={props.fields}
                  kinds={props.kinds}
                  busy={busy}
                  onChange={run.changeSheet}
                />
              ))}
            </Panel>
          ) : null}
          <FileNotes notes={preview.notes ?? []} />
          {props.aside?.(preview, { choices: run.resolutions, choose: run.answer, busy })}
          <RowsPanel {...props} run={run} shown={preview} />
        </Arrival>
      ) : null}
    </div>
  )
}

/** The preview of all rows, and the button that imports them. */
function RowsPanel<P extends ImportPreview, D>({
  run,
  shown,
  fields,
  worthConfirming,
  blocked,
  valueWords = (_, value) => value,
}: WizardProps<P, D> & { run: ImportRun<P, D>; shown: P }) {
  const t = useTranslations("import")
  const { file, busy } = run
  const counts = {
    create: countOf(shown.rows, "create"),
    update: countOf(shown.rows, "update"),
    unchanged: countOf(shown.rows, "unchanged"),
    error: countOf(shown.rows, "error"),
  }
  const written = counts.create + counts.update
  const worth = written > 0 || (worthConfirming?.(shown) ?? false)
  const block = blocked?.(shown) ?? null
  if (block !== null && shown.rows.length === 0) return null
  return (
    <Panel
      title={t("step.preview")}
      aside={t("counts", counts)}
      actions={
        <Button tone="primary" busy={busy} disabled={!worth || block !== null} onClick={() => run.confirm(shown)}>
          {block ?? (worth ? t("confirm", { count: written }) : t("nothing"))}
        </Button>
      }
    >
      {counts.error > 0 && block === null ? (
        <p className="m-0 px-4 pt-2.5 text-[14px] text-ink-2">{t("errorsLeftOut", { count: counts.error })}</p>
      ) : null}
      <ByHand rows={shown.rows} busy={busy} onTakeAll={run.takeAll} />
      <PreviewTable
        key={file ? `${file.name}-${file.lastModified}` : ""}
        preview={shown}
        fields={fields}
        resolutions={run.resolutions}
        busy={busy}
        onAnswer={run.answer}
        valueWords={valueWords}
      />
    </Panel>
  )
}
