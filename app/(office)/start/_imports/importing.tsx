"use client"

import { useTranslations } from "next-intl"
import { Fragment, type ReactNode } from "react"
import { GivenImport } from "@/components/core/imports/given-import"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import type { Answers, Counts, Preview } from "@/lib/core/imports/schema/preview"
import { importRoomsAction, previewRoomsAction } from "../../venues/actions"
import { HallQuestion } from "./hall-question"
import type { ImportResult, Imports, Job } from "./use-imports"

/** What `GivenImport` takes of the list at hand. */
export type Given = {
  file: File
  answers: Answers
  onDone: (counts: Counts) => void
  confirmsIf?: (preview: Preview) => boolean
}

/** `children`: the import of a list of people or of a schedule. */
type Props = Pick<Given, "confirmsIf"> & { imports: Imports; job: Job; children: (given: Given) => ReactNode }

/** The list that is being imported, with its preview. */
export function Importing({ imports: { waiting, results, settle }, job, confirmsIf, children }: Props) {
  const t = useTranslations("start")
  const about = { name: job.file.name, kind: t(`kinds.${job.kind}`), waiting }
  const given: Given = { file: job.file, answers: job.answers, confirmsIf, onDone: ({ error }) => settle(error) }
  return (
    <div className="flex flex-col gap-4">
      <Results results={results} />
      <Callout
        title={t("importing.asks", about)}
        action={<Button onClick={() => settle(null)}>{t("importing.skip")}</Button>}
      >
        {t("importing.stay", about)}
      </Callout>
      <Fragment key={waiting}>
        {job.kind === "hall" ? (
          <HallQuestion job={job} onDone={settle} />
        ) : job.kind === "rooms" ? (
          <GivenImport {...given} preview={previewRoomsAction} confirm={importRoomsAction} />
        ) : (
          children(given)
        )}
      </Fragment>
    </div>
  )
}

export function Results({ results }: { results: readonly ImportResult[] }) {
  const t = useTranslations("start")
  if (results.length === 0) return null
  return (
    <ul className="m-0 flex list-none flex-wrap gap-x-5 gap-y-1 p-0 text-sm" aria-label={t("importing.results")}>
      {results.map(({ name, kind, leftOut }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: results are only added, and one file may have several of a kind
        <li key={at} className="min-w-0 break-words">
          {[name, kind && t(`kinds.${kind}`)].filter(Boolean).join(" · ")}{" "}
          <Badge tone={leftOut === 0 ? "pine" : "amber"} mark>
            {leftOut === null ? t("importing.notImported") : t("importing.imported", { leftOut })}
          </Badge>
        </li>
      ))}
    </ul>
  )
}
