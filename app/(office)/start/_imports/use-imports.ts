"use client"

import { useState } from "react"
import type { DroppedFile } from "@/components/workflows/start/use-dropped-files"
import { type ImportJob, importJobs, isPlainRoomList } from "@/lib/workflows/start/rules/imports"
import type { ListKind } from "@/lib/workflows/start/schema"
import { placeHallFileAction, previewHallFileAction } from "../../events/[eventId]/start/actions"
import { importRoomsAction, previewRoomsAction } from "../../venues/actions"

export type Job = ImportJob<File>
/** `kind` null: it was none of the lists. `leftOut`: rows with errors; null when nothing of it was imported. */
export type ImportResult = { name: string; kind: ListKind | null; leftOut: number | null }

/** Imports a list whose preview raises no question. False: the user must see the preview, and nothing was written. */
type ImportPlainly = (job: Job) => Promise<boolean>

async function importPlainly(importList: ImportPlainly, job: Job): Promise<boolean> {
  const { file, kind, sheets } = job
  if (kind === "rooms") {
    const plan = await previewRoomsAction({ file, sheets })
    return plan.ok && isPlainRoomList(plan.value) && (await importRoomsAction({ file, sheets })).ok
  }
  if (kind === "hall") {
    const [sheet = 0] = sheets
    const hall = await previewHallFileAction({ file, sheet })
    if (!hall.ok || hall.value.notes.length + hall.value.unread.length > 0) return false
    const room = hall.value.rooms.find(({ id, hasHall }) => id === hall.value.roomId && !hasHall)
    return room !== undefined && (await placeHallFileAction({ file, sheet, roomId: room.id })).ok
  }
  return importList(job)
}

/** The files, and the sheets of other files, that are none of the lists. */
const passedOver = (files: readonly DroppedFile[]): ImportResult[] =>
  files
    .flatMap(({ file, parts }) => {
      const unread = parts.filter(({ kind }) => kind === null)
      return unread.length === parts.length ? [file.name] : unread.map(({ sheet }) => `${file.name} · ${sheet}`)
    })
    .map((name) => ({ name, kind: null, leftOut: null }))

/** Imports files one list after another, and stops at each whose preview the user must see. `importList`: for people and schedules. */
export function useImports(importList: ImportPlainly) {
  const [queue, setQueue] = useState<{ jobs: readonly Job[]; asks: boolean }>({ jobs: [], asks: false })
  const [results, setResults] = useState<readonly ImportResult[]>([])
  const note = ({ file, kind }: Job, leftOut: number | null): void =>
    setResults((before) => [...before, { name: file.name, kind, leftOut }])
  const proceed = async (jobs: readonly Job[]): Promise<void> => {
    for (const [at, job] of jobs.entries()) {
      setQueue({ jobs: jobs.slice(at), asks: false })
      // When the server cannot be reached, the preview says so, and the user decides whether to go on.
      if (!(await importPlainly(importList, job).catch(() => false)))
        return setQueue({ jobs: jobs.slice(at), asks: true })
      note(job, 0)
    }
    setQueue({ jobs: [], asks: false })
  }
  const begin = (files: readonly DroppedFile[], jobs: readonly Job[] = importJobs(files)): void => {
    setResults(passedOver(files))
    void proceed(jobs)
  }
  const [job, ...rest] = queue.jobs
  return {
    job,
    asks: queue.asks,
    waiting: rest.length,
    results,
    begin,
    /** The user has imported the current list, or passed it over (null). */
    settle: (leftOut: number | null): void => {
      if (job) note(job, leftOut)
      void proceed(rest)
    },
  }
}
export type Imports = ReturnType<typeof useImports>
