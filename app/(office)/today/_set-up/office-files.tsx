"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useEffect, useState } from "react"
import { Button } from "@/components/ui/button"
import { FilesDrop } from "@/components/workflows/start/files-drop"
import { useDroppedFiles } from "@/components/workflows/start/use-dropped-files"
import { decodeOutcome } from "@/lib/kernel/encoded"
import { isPlainList, officeJobs } from "@/lib/workflows/start/rules/imports"
import { importMembersAction, previewMembersAction } from "../../directory/actions"
import { MembersImport } from "../../directory/bodies/[bodyId]/import/members-import"
import { importPhoneListAction, previewPhoneListAction } from "../../directory/import/actions"
import { PhoneListImport } from "../../directory/import/phone-list-import"
import { Importing, Results } from "../../start/_imports/importing"
import { type Job, useImports } from "../../start/_imports/use-imports"
import { recogniseFileAction } from "../../start/actions"
import { bodyForListAction } from "../actions"

/** Takes the office's phone list, its bodies' lists and its rooms in one go, and shows a preview only where one has a question. */
export function OfficeFiles({ first }: { first: boolean }) {
  const t = useTranslations("start")
  const router = useRouter()
  const dropped = useDroppedFiles(recogniseFileAction)
  const [bodyId, setBodyId] = useState("")
  const importList = async ({ file, choices, body }: Job): Promise<boolean> => {
    setBodyId("")
    if (!body) {
      const people = decodeOutcome(await previewPhoneListAction({ file, choices }))
      if (!people.ok || !isPlainList(people.value)) return false
      return (await importPhoneListAction({ file, choices, digest: people.value.digest })).ok
    }
    const made = await bodyForListAction(body)
    if (!made.ok) return false
    setBodyId(made.value.bodyId)
    const input = { ...made.value, fromDay: "", file, choices }
    const members = decodeOutcome(await previewMembersAction(input))
    if (!members.ok || !isPlainList(members.value)) return false
    return (await importMembersAction({ ...input, digest: members.value.digest })).ok
  }
  const imports = useImports(importList)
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
        {job.body ? bodyId && <MembersImport bodyId={bodyId} proposedDay="" /> : <PhoneListImport />}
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
