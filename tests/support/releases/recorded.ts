import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import path from "node:path"
import { z } from "zod"
import type { BackupFile } from "@/lib/platform/backup/seal"

const FOLDER = path.join(import.meta.dirname, "../../fixtures/releases")
export const INPUTS = path.join(FOLDER, "inputs")

/** The commit that is being recorded (tests/README.md); undefined in an ordinary run. */
export const RECORDING = process.env.HUIWU_RECORD_RELEASE

/** The released commits whose stored data is held. While one is recorded, only that one. */
export const RELEASES: readonly string[] = RECORDING
  ? [RECORDING]
  : readdirSync(FOLDER).filter((name) => /^[0-9a-f]{7,40}$/.test(name))

/** The releases that lack some of the records, oldest first. */
const EARLIEST = ["e991d55", "62881751", "c8b65e88", "70fa522fa", "36f3aca5a"] as const

/** The releases that came after one of the earliest. */
export const releasesAfter = (release: (typeof EARLIEST)[number]): string[] =>
  RELEASES.filter((name) => !EARLIEST.slice(0, EARLIEST.indexOf(release) + 1).some((early) => early === name))

/** The release whose commands, addresses and API are held. It alone has their recordings. */
export const LAST_RELEASE = RECORDING ?? "53e9b87aa"

export const fileOf = (release: string, name: string): string => path.join(FOLDER, release, name)

export const readRecord = <T>(release: string, name: string, shape: z.ZodType<T>): T =>
  shape.parse(JSON.parse(readFileSync(fileOf(release, name), "utf8")))

/** Writes an object with one line for each of its entries. */
export function writeRecord(release: string, name: string, value: object): void {
  const lines = Object.entries(value).map(([key, inner]) => `${JSON.stringify(key)}: ${JSON.stringify(inner)}`)
  mkdirSync(fileOf(release, ""), { recursive: true })
  writeFileSync(fileOf(release, name), `{\n${lines.join(",\n")}\n}\n`)
}

/** The way into a release's back-up: its made-up secret and password, its links, and the ids that addresses are filled with. */
const accessShape = z.object({
  secret: z.string(),
  loginName: z.string(),
  password: z.string(),
  ids: z.record(z.string(), z.string()),
})
export type Access = z.output<typeof accessShape>

/** A release stores a Chinese office, from 0.5.0 an English conference, and from 0.6.0 the English demo. Their files have this prefix. */
type Prefix = "" | "conference-" | "assembly-"

export const accessOf = (release: string, prefix: Prefix = ""): Access =>
  readRecord(release, `${prefix}access.json`, accessShape)

/** An address with its `[name]`s filled in. Null when the release had no such thing. */
export function filledIn(address: string, ids: Access["ids"]): string | null {
  const filled = address.replace(/\[(\w+)\]/g, (whole, name: string) => ids[name] ?? whole)
  return filled.includes("[") ? null : filled
}

/** When a release's answers are recorded and compared: after the first plenary of its session. */
export const RECORDED_AT = new Date("2027-01-13T04:00:00Z")

/** The back-up of a release with its key. */
export function backupOf(release: string, prefix: Prefix = ""): BackupFile {
  const file = fileOf(release, `${prefix}backup.huiwu`)
  return {
    file,
    key: readFileSync(file).toString("latin1", 0, 12) === "huiwu-sealed" ? accessOf(release, prefix).secret : null,
  }
}
