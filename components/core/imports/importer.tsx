"use client"

import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Arrival } from "@/components/ui/arrival"
import { Button, LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { type Counts, openQuestions, ROW_STATUSES, writtenBy } from "@/lib/core/imports/schema/preview"
import { phrases } from "@/lib/kernel/listed"
import { FileDrop } from "../import-wizard/file-drop"
import { Reading } from "../import-wizard/reading"
import { Questions } from "./questions"
import { Rows } from "./rows"
import { Sheets } from "./sheets"
import { type ImportActions, useImporter } from "./use-importer"

type Props = ImportActions & {
  title: string
  /** A sentence about the expected file. */
  lead: string
  /** The page of the records. */
  back: { href: string; label: string }
  /** Endings of files besides those of lists. */
  accept?: string
  /** Stands above the choice of a file, such as the choice of a list. */
  above?: ReactNode
  /** Takes the place of the choice of one file. */
  chooser?: (take: (file: File) => void, busy: boolean) => ReactNode
  /** The past imports. */
  children?: ReactNode
}

/** The whole page of an import: the file, its questions, its rows as they would be stored, and one confirmation. */
export function Importer({ title, lead, back, accept, above, chooser, children, ...actions }: Props): ReactNode {
  const t = useTranslations("importer")
  const shared = useTranslations("import")
  const locale = useLocale()
  const refusalWords = useRefusalWords()
  const run = useImporter(actions)
  const { file, done, busy } = run
  const preview = done ? null : run.preview
  const counted = (counts: Counts): string =>
    t("counts", {
      count: ROW_STATUSES.reduce((sum, status) => sum + counts[status], 0),
      parts: phrases(
        ROW_STATUSES.map((status) => (counts[status] > 0 ? `${t(`status.${status}`)} ${counts[status]}` : "")),
        locale,
      ),
    })
  const open = preview ? openQuestions(preview).length : 0
  const written = preview ? writtenBy(preview) : 0
  const confirmWords = written > 0 ? shared("confirm", { count: written }) : shared("nothing")
  return (
    <>
      <PageHead
        title={title}
        lead={<span role="status">{preview ? `${file?.name} · ${counted(preview.counts)}` : lead}</span>}
        actions={
          preview ? (
            <>
              <Button disabled={busy} onClick={() => run.take(null)}>
                {shared("file.other")}
              </Button>
              <Button
                tone={open === 0 && written > 0 ? "primary" : "plain"}
                busy={busy}
                disabled={open > 0 || written === 0}
                onClick={run.confirm}
              >
                {open > 0 ? t("answerFirst", { count: open }) : confirmWords}
              </Button>
            </>
          ) : (
            <LinkButton href={back.href} tone={done ? "primary" : "plain"}>
              {back.label}
            </LinkButton>
          )
        }
      />
      <div className="flex flex-col gap-4">
        {done ? (
          <Arrival>
            <Callout tone={done.error > 0 ? "amber" : "pine"} title={shared("step.done")}>
              {counted(done)}
            </Callout>
          </Arrival>
        ) : null}
        {preview ? null : above}
        {preview ? null : (
          <Panel padded>
            {chooser?.(run.take, busy) ?? (
              <FileDrop file={done ? null : file} busy={busy} accept={accept} onFile={run.take} />
            )}
            {busy && !done ? <Reading /> : null}
          </Panel>
        )}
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
          <Arrival className="flex flex-col gap-4">
            <Questions preview={preview} answering={run} />
            <Rows preview={preview} answering={run} />
            <Sheets sheets={preview.sheets} answering={run} />
          </Arrival>
        ) : null}
        {children}
      </div>
    </>
  )
}
