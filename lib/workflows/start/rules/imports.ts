import { type Answers, KEYS, type Preview, READ, SKIP } from "@/lib/core/imports/schema/preview"
import { type FilePart, LIST_KINDS, type ListedBody, type ListKind } from "../schema"

/** One run of an importer on these sheets of a file. `answers` choose them. */
export type ImportJob<File> = {
  file: File
  kind: ListKind
  sheets: number[]
  answers: Answers
  body?: ListedBody
}

/** The imports that these files need, in the order in which they build on each other. Each hall is an import of its own. */
export const importJobs = <File>(
  files: readonly { file: File; parts: readonly FilePart[] }[],
  venue = "",
): ImportJob<File>[] =>
  LIST_KINDS.flatMap((kind) =>
    files.flatMap(({ file, parts }) => {
      const indices = parts.filter((part) => part.kind === kind).map(({ index }) => index)
      const answers: Record<string, string> = Object.fromEntries(
        parts.map((part) => [KEYS.sheet(part.index), part.kind === kind ? READ : SKIP]),
      )
      if (venue !== "") answers[KEYS.defaultVenue] = venue
      const runs = kind === "hall" ? indices.map((index) => [index]) : [indices]
      return runs.filter((sheets) => sheets.length > 0).map((sheets) => ({ file, kind, sheets, answers }))
    }),
  )

/** The same for the office itself, which takes no schedule. Phone lists come first, and then each body's list on its own. */
export function officeJobs<File>(files: readonly { file: File; parts: readonly FilePart[] }[]): ImportJob<File>[] {
  const only = (isWanted: (part: FilePart) => boolean) =>
    files.map(({ file, parts }) => ({
      file,
      parts: parts.map((part) => (isWanted(part) ? part : { ...part, kind: null })),
    }))
  const ofBodies = files.flatMap(({ parts }) => parts).filter(({ kind }) => kind === "people")
  return [
    ...importJobs(only(({ kind, body }) => kind !== "schedule" && !(kind === "people" && body))),
    ...ofBodies.flatMap((part) => {
      const { body } = part
      return body ? importJobs(only((other) => other === part)).map((job) => ({ ...job, body })) : []
    }),
  ]
}

/** The venue in "Town Hall, 1 High Street". */
export function venueIn(text: string): { name: string; address: string } | undefined {
  const [name = "", address = ""] = text
    .replace(/^[\s,，]+/, "")
    .split(/[,，](.*)/)
    .map((part) => part.trim())
  return name === "" ? undefined : { name, address }
}

/** Notes that only repeat what the file or the user has stated. */
const PLAIN_NOTES = ["venue_assumed", "venues_new", "columns_kept", "schedule_capacity", "people_new_groups"]

/** Whether an import only adds records, and has nothing to ask or to warn of. */
export const raisesNoDoubt = ({ counts, others, questions, notes, tables }: Preview): boolean =>
  counts.create > 0 &&
  counts.update + counts.error + counts.waiting + counts.skipped + others === 0 &&
  questions.every(({ by, code }) => by !== null && (by !== "assumption" || code === "category")) &&
  notes.every(({ code }) => PLAIN_NOTES.includes(code)) &&
  tables.every(({ rows }) => rows.every(({ problems = [] }) => problems.every(({ severity }) => severity === "note")))
