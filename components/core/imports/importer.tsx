"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useRef } from "react"
import { Arrival } from "@/components/ui/arrival"
import { Button, LinkButton } from "@/components/ui/button"
import { checkFields } from "@/components/ui/field-guard"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { PreviewScope } from "@/components/ui/preview-scope"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { FileDrop } from "./file-drop"
import { ConfirmButton, Previewed, useCounted } from "./previewed"
import { Reading } from "./reading"
import { type ImportActions, useImporter } from "./use-importer"
import { useImporterWords } from "./use-words"

type Props<To> = ImportActions<To> & {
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
  /** For what is no file: the sentence that counts it, and the label of the button that starts again. */
  wording?: { summary: (preview: Preview) => string; again: string }
  /** Replaces the count of rows on the button that confirms. */
  confirmLabel?: string
  /** The code of a note that is repeated after saving, with the page on which the user acts on it. */
  followUp?: { code: string; href: string; label: string }
  /** Draws what would be stored, above the rows. */
  picture?: (preview: Preview) => ReactNode
  /** The past imports. */
  children?: ReactNode
}

/** The whole page of an import: the file, its questions, its rows as they would be stored, and one confirmation. */
export function Importer<To>({
  title,
  lead,
  back,
  accept,
  above,
  chooser,
  wording,
  confirmLabel,
  followUp,
  picture,
  children,
  ...actions
}: Props<To>): ReactNode {
  const shared = useTranslations("import")
  const counted = useCounted()
  const run = useImporter(actions)
  const { file, done, busy } = run
  const preview = done ? null : run.preview
  const words = useImporterWords(run.preview?.words ?? "")
  const unfinished = done && run.preview?.notes.find(({ code }) => code === followUp?.code)
  const fields = useRef<HTMLFieldSetElement>(null)
  const take = (chosen: File): void => {
    if (checkFields(fields.current)) run.take(chosen)
  }
  const summary = run.preview && wording?.summary(run.preview)
  return (
    <PreviewScope>
      <PageHead
        title={title}
        lead={
          <span role="status">
            {preview ? (summary ?? `${file?.name} · ${counted(preview.counts, preview.removed)}`) : lead}
          </span>
        }
        actions={
          preview ? (
            <>
              <Button disabled={busy} onClick={() => run.take(null)}>
                {wording?.again ?? shared("file.other")}
              </Button>
              <ConfirmButton run={run} preview={preview} label={confirmLabel} />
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
              {summary ?? counted(done, run.preview?.removed)}
            </Callout>
          </Arrival>
        ) : null}
        {unfinished && followUp ? (
          <Callout tone="amber" action={<LinkButton href={followUp.href}>{followUp.label}</LinkButton>}>
            {words.note(unfinished)}
          </Callout>
        ) : null}
        {/* Locked while the file is read, and gone afterwards, so that they stay as they were previewed. */}
        {preview || !above ? null : (
          <fieldset ref={fields} disabled={busy} className="m-0 flex min-w-0 flex-col gap-4 border-0 p-0">
            {above}
          </fieldset>
        )}
        {preview ? null : (
          <Panel padded>
            {chooser?.(take, busy) ?? <FileDrop file={done ? null : file} busy={busy} accept={accept} onFile={take} />}
            {busy && !done ? <Reading /> : null}
          </Panel>
        )}
        <Previewed run={run} picture={picture} />
        {/* The report no longer holds once an import is taken back. */}
        <div className="contents" onClickCapture={() => done && run.take(null)}>
          {children}
        </div>
      </div>
    </PreviewScope>
  )
}
