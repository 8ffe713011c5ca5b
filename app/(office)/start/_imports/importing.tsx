"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { GivenFileContext } from "@/components/core/import-wizard/given-file"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import type { ImportResult, Imports, Job } from "./use-imports"
import { HallQuestion, RoomsQuestion } from "./venue-questions"

/** `children`: the wizard of a list of people or of a schedule, which opens on the job's file. */
type Props = { imports: Imports; job: Job; children: ReactNode }

/** The list that is being imported, with the preview of its own importer when that needs the user. */
export function Importing({ imports: { asks, waiting, results, settle }, job, children }: Props) {
  const t = useTranslations("start")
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
      {asks ? (
        <Question key={waiting} job={job} onDone={settle}>
          {children}
        </Question>
      ) : null}
    </div>
  )
}

function Question({ job, onDone, children }: { job: Job; onDone: (leftOut: number) => void; children: ReactNode }) {
  if (job.kind === "rooms") return <RoomsQuestion job={job} onDone={onDone} />
  if (job.kind === "hall") return <HallQuestion job={job} onDone={onDone} />
  return <GivenFileContext value={{ file: job.file, choices: job.choices, onDone }}>{children}</GivenFileContext>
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
