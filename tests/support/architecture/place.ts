import { readFileSync } from "node:fs"
import { isOneNoun, nounIn } from "./areas"

/** Where a file stands in the house (docs/architecture.md). */
export type Place = {
  /** "nouns": the contracts that nouns fulfil, and the lists of nouns and of their answers. */
  readonly tier: "app" | "components" | "kernel" | "platform" | "nouns" | "cli" | "generated" | "noun" | "elsewhere"
  /** The folder of lib; "" outside it. */
  readonly area: string
  /** "people" … for a noun. */
  readonly noun: string
  /** "store" … for a noun: the file's or folder's name. */
  readonly room: string
}

/** The folders of the list of nouns, in its order. Read as text, so that choosing tests loads nothing of the product. */
function listedFolders(): string[] {
  const list = readFileSync(new URL("../../../lib/workflows/nouns/list.ts", import.meta.url), "utf8")
  const folders = new Map(
    [...list.matchAll(/^import \{ (\w+) \} from "@\/(.+)\/noun"$/gm)].map(([, name, at]) => [name, at]),
  )
  return [...list.matchAll(/^ {2}(\w+),$/gm)].map(([, name]) => folders.get(name) ?? "")
}

export const NOUN_FOLDERS: readonly string[] = listedFolders()

/** Parts that only ask the list of nouns, and add nothing to it. */
const ACROSS = [
  "proceedings",
  "personal-page",
  "privacy",
  "event-file",
  "whole-archive",
  "reprints",
  "restore",
  "search",
  "inbox",
  "today",
  "meeting-page",
  "coverage",
  "reminders",
  "jobs",
  "api",
]

/** From the ground up; an import may point down this list only. */
const FLOORS: readonly string[] = [...NOUN_FOLDERS.map((folder) => nounIn(folder.split("/").slice(1))), ...ACROSS]
/** The lowest noun that may ask the list of nouns. */
export const FIRST_TO_ASK = "readiness"

export const PURE_ROOMS: readonly string[] = ["schema", "tables", "facts", "rules", "policy", "checks", "data"]
/** "noun": the declaration; "data": tables a script made, read by the rules. */
export const ROOMS: readonly string[] = [...PURE_ROOMS, "noun", "queries", "store", "templates"]

export const floorOf = (noun: string): number => FLOORS.indexOf(noun)

export function placeOf(file: string): Place {
  const [top = "", ...below] = file.split("/")
  const nowhere = { area: "", noun: "", room: "" }
  if (top === "app" || top === "components") return { ...nowhere, tier: top }
  if (top !== "lib") return { ...nowhere, tier: "elsewhere" }
  const [area = ""] = below
  const noun = nounIn(below)
  if (noun === "kernel" || noun === "platform" || noun === "cli" || noun === "generated")
    return { ...nowhere, area, tier: noun }
  if (noun === "nouns" || noun === "contracts") return { ...nowhere, area, tier: "nouns" }
  return { tier: "noun", area, noun, room: (below[isOneNoun(area) ? 1 : 2] ?? "").replace(/\.tsx?$/, "") }
}
