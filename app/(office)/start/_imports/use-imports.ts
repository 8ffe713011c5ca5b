"use client"

import { useState } from "react"
import type { DroppedFile } from "@/components/workflows/start/use-dropped-files"
import { type ImportJob, importJobs } from "@/lib/workflows/start/rules/imports"
import type { ListKind } from "@/lib/workflows/start/schema"

export type Job = ImportJob<File>
/** `kind` null: it was none of the lists. `leftOut`: rows with errors; null when nothing of it was imported. */
export type ImportResult = { name: string; kind: ListKind | null; leftOut: number | null }

/** The files, and the sheets of other files, that are none of the lists. */
const passedOver = (files: readonly DroppedFile[]): ImportResult[] =>
  files
    .flatMap(({ file, parts }) => {
      const unread = parts.filter(({ kind }) => kind === null)
      return unread.length === parts.length ? [file.name] : unread.map(({ sheet }) => `${file.name} · ${sheet}`)
    })
    .map((name) => ({ name, kind: null, leftOut: null }))

/** Leads through the lists of some files, one after another. */
export function useImports() {
  const [jobs, setJobs] = useState<readonly Job[]>([])
  const [results, setResults] = useState<readonly ImportResult[]>([])
  const [job, ...rest] = jobs
  return {
    job,
    waiting: rest.length,
    results,
    begin(files: readonly DroppedFile[], all: readonly Job[] = importJobs(files)): void {
      setResults(passedOver(files))
      setJobs(all)
    },
    /** The user has imported the current list, or passed it over (null). */
    settle(leftOut: number | null): void {
      if (job) setResults([...results, { name: job.file.name, kind: job.kind, leftOut }])
      setJobs(rest)
    },
  }
}
export type Imports = ReturnType<typeof useImports>
