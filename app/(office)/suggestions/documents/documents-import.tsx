"use client"

import { useTranslations } from "next-intl"
import { type ChangeEvent, type ReactNode, useId } from "react"
import { Importer } from "@/components/core/imports/importer"
import { buttonClass } from "@/components/ui/button"
import type { Answers } from "@/lib/core/imports/schema/preview"
import { refuse } from "@/lib/kernel/outcome"
import { importSuggestionFilesAction, previewSuggestionFilesAction } from "../actions"

/** The importer knows one file. An empty one with a name stands for all that were chosen. */
const chosenWith = new WeakMap<File, File[]>()

type Props = {
  intake: { id: string; title: string }
  limits: { most: number; limitMb: number }
  /** The past imports. */
  children: ReactNode
}

/** Many Word files, or a zip of them, with one preview and one confirmation. */
export function DocumentsImport({ intake, limits, children }: Props): ReactNode {
  const t = useTranslations("suggestions")
  const id = useId()
  const inputOf = ({ file, answers }: { file: File; answers: Answers }) => ({
    intakeId: intake.id,
    name: file.name,
    files: chosenWith.get(file) ?? [],
    answers,
  })
  function choose({ target }: ChangeEvent<HTMLInputElement>, take: (file: File) => void): void {
    const files = [...(target.files ?? [])]
    target.value = ""
    if (!files[0]) return
    const all = new File([], t("documents.named", { name: files[0].name.slice(0, 120), count: files.length }))
    chosenWith.set(all, files)
    take(all)
  }
  return (
    <Importer
      title={t("documents.title")}
      lead={t("documents.lead", { intake: intake.title })}
      back={{ href: `/suggestions?intake=${intake.id}`, label: t("desk.toList") }}
      preview={async (sent) => {
        const input = inputOf(sent)
        // The server would not take a larger request, and so could not say why.
        const isTooBig = input.files.reduce((sum, { size }) => sum + size, 0) > limits.limitMb * 2 ** 20
        return isTooBig
          ? refuse({ code: "file_too_big", limitMb: limits.limitMb })
          : previewSuggestionFilesAction(input)
      }}
      confirm={(sent) => importSuggestionFilesAction({ ...inputOf(sent), digest: sent.digest })}
      chooser={(take, busy) => (
        <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
          <input
            id={id}
            type="file"
            multiple
            accept=".docx,.zip"
            disabled={busy}
            aria-describedby={`${id}-hint`}
            onChange={(event) => choose(event, take)}
            className="peer sr-only"
          />
          <label
            htmlFor={id}
            className={buttonClass(
              "primary",
              "md",
              "peer-focus-visible:outline-2 peer-focus-visible:outline-blue peer-focus-visible:outline-offset-2",
            )}
          >
            {t("documents.choose")}
          </label>
          <span id={`${id}-hint`} className="min-w-0 text-ink-2 text-sm">
            {t("documents.hint", limits)}
          </span>
        </div>
      )}
    >
      {children}
    </Importer>
  )
}
