import type { RoomsImportPlan } from "@/lib/core/venues/rules/import/types"
import type { FileNote } from "@/lib/kernel/file-note"
import type { ImportChoices, ImportPreview } from "@/lib/kernel/sheets/import"
import { type FilePart, LIST_KINDS, type ListedBody, type ListKind } from "../schema"

/** One run of an importer on these sheets of a file. `choices`: for the importers of people and schedules. */
export type ImportJob<File> = {
  file: File
  kind: ListKind
  sheets: number[]
  choices: ImportChoices | null
  body?: ListedBody
}

function choicesFor(kind: ListKind, parts: readonly FilePart[]): ImportChoices | null {
  if (kind !== "people" && kind !== "schedule") return null
  const sheets = parts.flatMap((part) => (part.readAs ? { ...part.readAs[kind], include: part.kind === kind } : []))
  return sheets.length > 0 ? { sheets, resolutions: {} } : null
}

/** The imports that these files need, in the order in which they build on each other. Each hall is an import of its own. */
export const importJobs = <File>(files: readonly { file: File; parts: readonly FilePart[] }[]): ImportJob<File>[] =>
  LIST_KINDS.flatMap((kind) =>
    files.flatMap(({ file, parts }) => {
      const indices = parts.filter((part) => part.kind === kind).map(({ index }) => index)
      const runs = kind === "hall" ? indices.map((index) => [index]) : [indices]
      return runs
        .filter((sheets) => sheets.length > 0)
        .map((sheets) => ({ file, kind, sheets, choices: choicesFor(kind, parts) }))
    }),
  )

function forDirectory(part: FilePart): FilePart {
  const people = part.readAs?.[part.body ? "members" : "phoneList"]
  return part.readAs && people ? { ...part, readAs: { ...part.readAs, people } } : part
}

/** The same for the office itself, which takes no schedule. Phone lists come first, and then each body's list on its own. */
export function officeJobs<File>(files: readonly { file: File; parts: readonly FilePart[] }[]): ImportJob<File>[] {
  const only = (isWanted: (part: FilePart) => boolean) =>
    files.map(({ file, parts }) => ({
      file,
      parts: parts.map((part) => (isWanted(part) ? forDirectory(part) : { ...part, kind: null })),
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

/** The user has already seen which sheets are read, and as what. */
const SEEN_NOTES: readonly string[] = ["unread_sheets", "hidden_sheets"]

/** That somebody is in the directory with the same name and phone needs no look. */
const SURE: readonly string[] = ["known_person"]

/** True when a list only adds rows, and nothing in it was assumed, doubted or left out. Any other preview is shown. */
export const isPlainList = ({ sheets, rows, notes = [] }: ImportPreview): boolean =>
  rows.length > 0 &&
  rows.every(
    ({ status, problems, candidates }) =>
      status === "create" && problems.every(({ code }) => SURE.includes(code)) && !candidates,
  ) &&
  notes.every(({ code }) => SEEN_NOTES.includes(code)) &&
  sheets.every(({ include, unmapped }) => !include || unmapped.length === 0)

const isOfRowNumbers = ({ code, data }: FileNote): boolean =>
  code === "columns_left" && JSON.stringify(data?.columns) === JSON.stringify({ list: ["序号"] })

/** The same for a list of rooms. Rooms that the office already has may stand in it, as long as they do not change. */
export const isPlainRoomList = ({ notes, problems, sheets, venues, rooms, travel }: RoomsImportPlan): boolean =>
  problems.length === 0 &&
  notes.every(isOfRowNumbers) &&
  [...venues, ...rooms, ...travel].every(({ change }) => change !== "update") &&
  sheets.every(
    ({ kind, headers, mapping }) =>
      kind !== "none" &&
      headers.every(({ column, header }) => header === "序号" || Object.values(mapping).includes(column)),
  )
