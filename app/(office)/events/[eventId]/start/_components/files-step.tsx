"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useEffect } from "react"
import { Button } from "@/components/ui/button"
import { Panel } from "@/components/ui/panel"
import { FilesDrop } from "@/components/workflows/start/files-drop"
import { takeOver } from "@/components/workflows/start/hand-over"
import { useDroppedFiles } from "@/components/workflows/start/use-dropped-files"
import { decodeOutcome } from "@/lib/kernel/encoded"
import { isPlainList } from "@/lib/workflows/start/rules/imports"
import { Importing, Results } from "../../../../start/_imports/importing"
import { type Job, useImports } from "../../../../start/_imports/use-imports"
import { recogniseFileAction } from "../../../../start/actions"
import { confirmImportAction, previewImportAction } from "../../people/actions"
import { PeopleImport } from "../../people/import/people-import"
import { confirmScheduleAction, previewScheduleAction } from "../../schedule/import/actions"
import { ScheduleImport } from "../../schedule/import/schedule-import"
import { Step } from "./step"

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
  const imports = useImports((next) => importList(eventId, next))
  const { job, results, begin } = imports
  // biome-ignore lint/correctness/useExhaustiveDependencies: the files are handed over once, when the page opens
  useEffect(() => {
    const files = takeOver(eventId)
    if (files.length > 0) begin(files)
  }, [eventId])
  if (job)
    return (
      <Importing imports={imports} job={job}>
        {job.kind === "people" ? (
          <PeopleImport eventId={eventId} preview={previewImportAction} confirm={confirmImportAction} />
        ) : (
          <ScheduleImport eventId={eventId} preview={previewScheduleAction} confirm={confirmScheduleAction} />
        )}
      </Importing>
    )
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

async function importList(eventId: string, { file, kind, choices }: Job): Promise<boolean> {
  const input = { eventId, file, choices }
  if (kind === "people") {
    const people = decodeOutcome(await previewImportAction(input))
    if (!people.ok || !isPlainList(people.value)) return false
    return (await confirmImportAction({ ...input, digest: people.value.digest })).ok
  }
  const schedule = decodeOutcome(await previewScheduleAction(input))
  if (!schedule.ok || schedule.value.programme || !isPlainList(schedule.value)) return false
  return (await confirmScheduleAction({ ...input, digest: schedule.value.digest })).ok
}
