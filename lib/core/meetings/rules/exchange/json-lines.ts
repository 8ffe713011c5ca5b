import { BrokenJson, type LocatedJson, locateJson } from "@/lib/kernel/json/locate"
import { JSON_LIMITS, measureJson } from "@/lib/kernel/json/measure"
import { storable } from "@/lib/kernel/storable"
import { MAX_DEPTH, Unreadable } from "./programme"

export type JsonRead = Pick<LocatedJson, "value" | "lineOf">

/** Parses a programme in JSON, with the line of each object and list. Throws Unreadable (`json_broken`, `too_deep`, `too_many_values`). */
export function readJson(text: string): JsonRead {
  const { over } = measureJson(text, { ...JSON_LIMITS, depth: MAX_DEPTH + 1 })
  // The parser refuses deep nesting itself, and knows the line.
  if (over && over !== "depth")
    throw new Unreadable({ line: 1, code: "too_many_values", data: { most: JSON_LIMITS[over] } })
  try {
    return locateJson(text, { depth: MAX_DEPTH, clean: storable })
  } catch (error) {
    if (!(error instanceof BrokenJson)) throw error
    const { line, code } = error
    throw new Unreadable({ line, code, data: code === "too_deep" ? { most: MAX_DEPTH } : {} })
  }
}
