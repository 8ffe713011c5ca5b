"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useState } from "react"
import { GivenImport } from "@/components/core/imports/given-import"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import { FilesDrop } from "@/components/workflows/start/files-drop"
import { useDroppedFiles } from "@/components/workflows/start/use-dropped-files"
import { officeJobs } from "@/lib/workflows/start/rules/imports"
import type { ListedBody } from "@/lib/workflows/start/schema"
import { importMembersAction, previewMembersAction } from "../../directory/actions"
import { importPhoneListAction, previewPhoneListAction } from "../../directory/import/actions"
import { type Given, Importing, Results } from "../../start/_imports/importing"
import { useImports } from "../../start/_imports/use-imports"
import { recogniseFileAction } from "../../start/actions"
import { bodyForListAction } from "../actions"

/** The import of a body's members. The body is made first, unless the office has it. */
function Members({ given, body }: { given: Given; body: ListedBody }): ReactNode {
  const [bodyId, setBodyId] = useState("")
  const making = useAction(bodyForListAction, { onDone: (made) => setBodyId(made.bodyId) })
  // biome-ignore lint/correctness/useExhaustiveDependencies: the body is made once
  useEffect(() => void making.run(body), [])
  if (bodyId === "") return null
  return (
    <GivenImport {...given} to={{ bodyId, fromDay: "" }} preview={previewMembersAction} confirm={importMembersAction} />
  )
}

/** Takes the office's phone list, its bodies' lists and its rooms in one go, and shows the preview of each. */
export function OfficeFiles({ first }: { first: boolean }) {
  const t = useTranslations("start")
  const router = useRouter()
  const dropped = useDroppedFiles(recogniseFileAction)
  const imports = useImports()
  const { job, results } = imports
  const hasEnded = !job && results.length > 0
  useEffect(() => {
    if (hasEnded) router.refresh()
  }, [hasEnded, router])
  const jobs = officeJobs(dropped.files)
  const importAll = (): void => {
    const taken = dropped.files.map((file) => ({
      ...file,
      parts: file.parts.map((part) => (part.kind === "schedule" ? { ...part, kind: null } : part)),
    }))
    imports.begin(taken, jobs)
    dropped.clear()
  }
  if (job)
    return (
      <Importing imports={imports} job={job}>
        {(given) =>
          job.body ? (
            <Members given={given} body={job.body} />
          ) : (
            <GivenImport {...given} preview={previewPhoneListAction} confirm={importPhoneListAction} />
          )
        }
      </Importing>
    )
  return (
    <>
      <Results results={results} />
      <FilesDrop dropped={dropped} first={first} forOffice />
      {jobs.length > 0 ? (
        <div>
          <Button tone="primary" busy={dropped.reading !== null} onClick={importAll}>
            {t("files.import")}
          </Button>
        </div>
      ) : null}
    </>
  )
}
