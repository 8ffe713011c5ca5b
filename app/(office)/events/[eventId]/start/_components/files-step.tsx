"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { GivenFileContext } from "@/components/core/import-wizard/given-file"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { Callout, Panel } from "@/components/ui/panel"
import { FilesDrop } from "@/components/workflows/start/files-drop"
import { useDroppedFiles } from "@/components/workflows/start/use-dropped-files"
import { recogniseFileAction } from "../../../../start/actions"
import { confirmImportAction, previewImportAction } from "../../people/actions"
import { PeopleImport } from "../../people/import/people-import"
import { confirmScheduleAction, previewScheduleAction } from "../../schedule/import/actions"
import { ScheduleImport } from "../../schedule/import/schedule-import"
import { Step } from "./step"
import { type ImportResult, type Job, useImports } from "./use-imports"
import { HallQuestion, RoomsQuestion } from "./venue-questions"

type Props = {
  eventId: string
  /** Whether the event has people and meetings. */
  complete: boolean
  understood: ReactNode
  /** The further steps. They give way while files are imported. */
  children: ReactNode
}

/** What the files have brought, with room for more; and while they are imported, the preview that needs the user. */
export function FilesStep({ eventId, complete, understood, children }: Props) {
  const t = useTranslations("start")
  const dropped = useDroppedFiles(recogniseFileAction)
  const { job, asks, waiting, results, begin, settle } = useImports(eventId)
  if (job) {
    const about = { name: job.file.name, kind: t(`kinds.${job.kind}`), waiting }
    return (
      <div className="flex flex-col gap-4">
        <Results results={results} />
        <Callout
          tone={asks ? "amber" : "blue"}
          title={t(asks ? "importing.asks" : "importing.running", about)}
          action={asks ? <Button onClick={() => settle(null)}>{t("importing.skip")}</Button> : null}
        >
          {t("importing.stay", about)}
        </Callout>
        {asks ? <Question key={waiting} eventId={eventId} job={job} onDone={settle} /> : null}
      </div>
    )
  }
  const importAll = (): void => {
    begin(dropped.files)
    dropped.clear()
  }
  return (
    <Panel>
      <Step id="files" title={t("files.title")} state={complete ? "done" : "needed"} summary={understood}>
        <Results results={results} />
        <FilesDrop dropped={dropped} first={!complete} />
        {dropped.hasLists ? (
          <div>
            <Button tone="primary" busy={dropped.reading !== null} onClick={importAll}>
              {t("files.import")}
            </Button>
          </div>
        ) : null}
      </Step>
      {children}
    </Panel>
  )
}

function Results({ results }: { results: readonly ImportResult[] }) {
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

/** The preview of the list's own importer. */
function Question({ eventId, job, onDone }: { eventId: string; job: Job; onDone: (leftOut: number) => void }) {
  if (job.kind === "rooms") return <RoomsQuestion job={job} onDone={onDone} />
  if (job.kind === "hall") return <HallQuestion job={job} onDone={onDone} />
  return (
    <GivenFileContext value={{ file: job.file, choices: job.choices, onDone }}>
      {job.kind === "people" ? (
        <PeopleImport eventId={eventId} preview={previewImportAction} confirm={confirmImportAction} />
      ) : (
        <ScheduleImport eventId={eventId} preview={previewScheduleAction} confirm={confirmScheduleAction} />
      )}
    </GivenFileContext>
  )
}
