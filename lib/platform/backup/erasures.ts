import { appendFile, readFile } from "node:fs/promises"
import path from "node:path"

// The record of erasures that outlives the database: a line for each erased person, with a random id and nothing else of theirs.

const NAME = "huiwu-erasures.txt"
const LINE = /^([\w-]{1,100}) (rule|request)\r?$/gm

export type Erasure = { readonly id: string; readonly byRule: boolean }

/** The erasures recorded in a folder. A line that was cut off is skipped. */
export async function readErasures(folder: string): Promise<Erasure[]> {
  const text = await readFile(path.join(folder, NAME), "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT" || error.code === "ENOTDIR") return ""
    throw error
  })
  return Array.from(text.matchAll(LINE), ([, id = "", how]) => ({ id, byRule: how === "rule" }))
}

/** Adds those to a folder's record that it lacks. Nothing is ever taken out, so an older database cannot shorten it. */
export async function addErasures(folder: string, erasures: readonly Erasure[]): Promise<void> {
  const known = new Set((await readErasures(folder)).map(({ id }) => id))
  const lines = erasures
    .filter(({ id }) => !known.has(id))
    .map(({ id, byRule }) => `${id} ${byRule ? "rule" : "request"}\n`)
  if (lines.length > 0) await appendFile(path.join(folder, NAME), lines.join(""), { mode: 0o600, flush: true })
}
