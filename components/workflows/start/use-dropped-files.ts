"use client"

import { useState } from "react"
import { useAction } from "@/components/ui/use-action"
import type { Outcome, Refusal } from "@/lib/kernel/outcome"
import { type FilePart, MOST_FILES, type RecognisedFile } from "@/lib/workflows/start/schema"

/** A file with what it holds. `refusal`: why it cannot be read; it has no parts then. */
export type DroppedFile = RecognisedFile & { file: File; refusal: Refusal | null }
export type Recognise = (input: { file: File }) => Promise<Outcome<RecognisedFile>>

const UNREAD: RecognisedFile = { parts: [], title: "", days: null }
const isSameFile = (a: File, b: File): boolean => a.name === b.name && a.size === b.size

/** The files that the user has given, each recognised by the server. The browser keeps them until they are imported. */
export function useDroppedFiles(recognise: Recognise) {
  const [files, setFiles] = useState<readonly DroppedFile[]>([])
  const [reading, setReading] = useState<string | null>(null)
  const [notTaken, setNotTaken] = useState<readonly string[]>([])
  const { run } = useAction(recognise, { quiet: true, previews: true })
  const add = async (given: readonly File[]): Promise<void> => {
    const room = MOST_FILES - files.length
    setNotTaken(given.slice(room).map(({ name }) => name))
    for (const file of given.slice(0, room)) {
      setReading(file.name)
      const outcome = (await run({ file })) ?? { ok: false, refusal: { code: "file_not_sent" } }
      const read = outcome.ok ? { ...outcome.value, refusal: null } : { ...UNREAD, refusal: outcome.refusal }
      setFiles((before) => [...before.filter((other) => !isSameFile(other.file, file)), { ...read, file }])
    }
    setReading(null)
  }
  const correct = (file: File, part: FilePart): void =>
    setFiles((before) =>
      before.map((dropped) =>
        dropped.file === file
          ? { ...dropped, parts: dropped.parts.map((old) => (old.index === part.index ? part : old)) }
          : dropped,
      ),
    )
  return {
    files,
    /** The name of the file that is being read. */
    reading,
    /** The names of the files beyond the limit. */
    notTaken,
    hasLists: files.some(({ parts }) => parts.some(({ kind }) => kind !== null)),
    add,
    correct,
    remove: (file: File): void => setFiles((before) => before.filter((dropped) => dropped.file !== file)),
    clear: (): void => setFiles([]),
  }
}
export type DroppedFiles = ReturnType<typeof useDroppedFiles>
