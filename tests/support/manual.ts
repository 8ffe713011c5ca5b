import { readFileSync } from "node:fs"
import path from "node:path"

export const MANUAL = path.resolve(import.meta.dirname, "../../docs/manual")

export const manualSource = (name: string): string => readFileSync(path.join(MANUAL, `${name}.md`), "utf8")

/** The labels of buttons, tabs and fields that a page of the manual quotes, in order. */
export const labelsIn = (name: string): string[] =>
  [...manualSource(name).matchAll(/「([^」]*)」/g)].map(([, label = ""]) => label)

export const showsPicture = (name: string, folder = ""): boolean =>
  manualSource(folder + name).includes(`](pictures/${name}.png)`)
