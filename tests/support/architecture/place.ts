import { readFileSync } from "node:fs"

/** Where a file stands in the house (docs: "Rooms of the house"). */
export type Place = {
  readonly area:
    | "app"
    | "components"
    | "kernel"
    | "sheets"
    | "platform"
    | "nouns"
    | "cli"
    | "generated"
    | "noun"
    | "elsewhere"
  /** "people" … for a noun. */
  readonly noun: string
  /** "store" … for a noun: the file's or folder's name. */
  readonly room: string
}

/** The folders of the list of nouns, in its order. Read as text, so that choosing tests loads nothing of the product. */
function listedNouns(): string[] {
  const list = readFileSync(new URL("../../../lib/workflows/nouns/list.ts", import.meta.url), "utf8")
  return [...list.matchAll(/^ {2}(\w+),$/gm)].map(([, name = ""]) => name.replace(/[A-Z]/g, "-$&").toLowerCase())
}

/** Parts that only ask the list of nouns, and add nothing to it. */
const ACROSS = [
  "proceedings",
  "personal-page",
  "privacy",
  "event-file",
  "search",
  "inbox",
  "today",
  "meeting-page",
  "coverage",
  "jobs",
  "api",
]

/** From the ground up; an import may point down this list only. */
export const FLOORS: readonly string[] = [...listedNouns(), ...ACROSS]
/** The lowest noun that may ask the list of nouns. */
export const FIRST_TO_ASK = "readiness"

export const PURE_ROOMS: readonly string[] = ["schema", "tables", "facts", "rules", "policy", "checks", "data"]
/** "noun": the declaration; "data": tables a script made, read by the rules. */
export const ROOMS: readonly string[] = [...PURE_ROOMS, "noun", "queries", "store", "templates"]

export const floorOf = (noun: string): number => FLOORS.indexOf(noun)

export function placeOf(file: string): Place {
  const [top = "", second = "", third = ""] = file.split("/")
  const nowhere = { noun: "", room: "" }
  if (top === "app" || top === "components") return { area: top, ...nowhere }
  if (top !== "lib") return { area: "elsewhere", ...nowhere }
  if (second === "kernel" || second === "sheets" || second === "platform") return { area: second, ...nowhere }
  if (second === "nouns" || second === "cli" || second === "generated") return { area: second, ...nowhere }
  return { area: "noun", noun: second, room: third.replace(/\.tsx?$/, "") }
}
