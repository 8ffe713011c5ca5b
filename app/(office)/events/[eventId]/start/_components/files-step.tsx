"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useState } from "react"
import { GivenImport } from "@/components/core/imports/given-import"
import { Button } from "@/components/ui/button"
import { Panel } from "@/components/ui/panel"
import { FilesDrop } from "@/components/workflows/start/files-drop"
import { takeOver } from "@/components/workflows/start/hand-over"
import { useDroppedFiles } from "@/components/workflows/start/use-dropped-files"
import { importJobs, raisesNoDoubt } from "@/lib/workflows/start/rules/imports"
import { Importing, Results } from "../../../../start/_imports/importing"
import { useImports } from "../../../../start/_imports/use-imports"
import { recogniseFileAction } from "../../../../start/actions"
import { confirmImportAction, previewImportAction } from "../../people/actions"
import { confirmScheduleAction, previewScheduleAction } from "../../schedule/import/actions"
import { Step } from "./step"

type Props = {
  eventId: string
  /** Whether the event has people and meetings. */
  complete: boolean
  /** Files that raise no doubt are imported without confirmation. */
  isQuick: boolean
  understood: ReactNode
  /** The further steps. They give way while files are imported. */
  children: ReactNode
}

/** What the files have brought, with room for more; and while they are imported, the preview that needs the user. */
export function FilesStep({ eventId, complete, isQuick, understood, children }: Props) {
  const t = useTranslations("start")
  const dropped = useDroppedFiles(recogniseFileAction)
  const [venue, setVenue] = useState<string>()
  const imports = useImports()
  const { job, results, begin } = imports
  // biome-ignore lint/correctness/useExhaustiveDependencies: the files are handed over once, when the page opens
  useEffect(() => {
    const { files, venue: given } = takeOver(eventId)
    if (given) setVenue(given)
    if (files.length > 0) begin(files, importJobs(files, given))
  }, [eventId])
  if (job)
    return (
      <Importing imports={imports} job={job} confirmsIf={isQuick ? raisesNoDoubt : undefined}>
        {(given) =>
          job.kind === "people" ? (
            <GivenImport {...given} to={{ eventId }} preview={previewImportAction} confirm={confirmImportAction} />
          ) : (
            <GivenImport {...given} to={{ eventId }} preview={previewScheduleAction} confirm={confirmScheduleAction} />
          )
        }
      </Importing>
    )
  const importAll = (): void => {
    begin(dropped.files, importJobs(dropped.files, venue))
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
