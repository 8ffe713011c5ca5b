import type { z } from "zod"
import { decoded } from "../decoded"
import { UNTIL_FIRST_FAULT } from "../first-fault"
import { accept, type Outcome, type Refusal, refuse } from "../outcome"
import { fitted, type UnknownKey } from "./fit"
import { BrokenJson, type JsonPath, lineAt, locateJson } from "./locate"
import { JSON_LIMITS, type JsonLimits, measureJson } from "./measure"
import { isRemarkKey } from "./unknown-keys"

/** A parsed JSON input. `notes`: what was passed over without loss, worded like refusals. */
export type JsonInput = { value: unknown; lineAt: (path: JsonPath) => number; notes: Refusal[] }

/** A message names so many keys, and so much of each. */
const NAMED = 20
const LONGEST_KEY = 60

const short = (key: PropertyKey): string => String(key).slice(0, LONGEST_KEY)
const placeOf = (path: JsonPath): string => path.map(short).join(".") || "/"
const lineOfIndex = (text: string, index: number): number => text.slice(0, index).split("\n").length

/** The text of a JSON file in any encoding that Windows saves. Refuses json_encoding with the first damaged line. */
export function jsonText(bytes: Uint8Array): Outcome<string> {
  const read = decoded(bytes)
  if (read && (read.encoding !== "utf-8" || !read.text.includes("\ufffd"))) return accept(read.text)
  try {
    return accept(new TextDecoder("utf-8", { fatal: true }).decode(bytes))
  } catch {
    const text = new TextDecoder().decode(bytes)
    return refuse({ code: "json_encoding", line: lineOfIndex(text, text.indexOf("\ufffd")) })
  }
}

const tooBulky = (what: keyof JsonLimits, limits: JsonLimits): Refusal => ({
  code: "json_too_bulky",
  what,
  most: limits[what],
})

/** The refusal json_too_bulky for a text that holds too much; null for one within the limits. */
export function bulkOf(text: string, limits: JsonLimits): Refusal | null {
  const { over } = measureJson(text, limits)
  return over && tooBulky(over, limits)
}

function keysIn(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0
  const parts: unknown[] = Array.isArray(value) ? value : Object.values(value)
  return parts.reduce<number>((sum, part) => sum + keysIn(part), Array.isArray(value) ? 0 : parts.length)
}

/** The quick way, for a text that is strictly JSON and repeats no key. */
function parsedPlainly(text: string, keys: number): { value: unknown } | null {
  try {
    const value: unknown = JSON.parse(text)
    return keysIn(value) === keys ? { value } : null
  } catch {
    return null
  }
}

/**
 * Parses JSON from outside, as bytes or as text, after it was measured. Refusals: json_too_big, json_too_bulky, and with the line
 * json_encoding, json_broken, json_key_twice.
 */
export function parseJson(
  source: Uint8Array | string,
  limits: JsonLimits = JSON_LIMITS,
  keyTwice: "refuse" | "last" = "refuse",
): Outcome<JsonInput> {
  if (source.length > limits.mb * 2 ** 20) return refuse({ code: "json_too_big", limitMb: limits.mb })
  const read = typeof source === "string" ? accept(source) : jsonText(source)
  if (!read.ok) return read
  const text = read.value
  const { over, keys } = measureJson(text, limits)
  if (over) return refuse(tooBulky(over, limits))
  const lines = { lineAt: (path: JsonPath) => lineAt(text, path) }
  const plain = parsedPlainly(text, keys)
  if (plain) return accept({ ...plain, ...lines, notes: [] })
  try {
    const { value, repeated } = locateJson(text, { depth: limits.depth })
    const lost = repeated.find(
      ({ key, first, last }) => !isRemarkKey(key) && JSON.stringify(first) !== JSON.stringify(last),
    )
    if (lost && keyTwice === "refuse") return refuse({ code: "json_key_twice", key: short(lost.key), line: lost.line })
    const notes = repeated
      .slice(0, NAMED)
      .map(({ key, line }) => ({ code: "json_key_repeated", key: short(key), line }))
    return accept({ value, ...lines, notes })
  } catch (error) {
    if (error instanceof BrokenJson) return refuse({ code: "json_broken", line: error.line })
    throw error
  }
}

/** "boxes.*.note" for the same key in every entry of a list. */
const namesOf = (unknown: readonly UnknownKey[]): string[] => [
  ...new Set(unknown.map(({ path, key }) => placeOf([...path.map((at) => (typeof at === "number" ? "*" : at)), key]))),
]

const valueAt = (whole: unknown, path: JsonPath): unknown =>
  path.reduce<unknown>((value, key) => Reflect.get(Object(value), key), whole)

/** A fault of the shape in words. A limit is named with what was found. */
function faultOf(issue: z.core.$ZodIssue, whole: unknown, at: JsonPath, input: JsonInput): Refusal {
  const path = [...at, ...issue.path]
  const place = { at: placeOf(path), line: input.lineAt(path) }
  const found = valueAt(whole, issue.path)
  if (found === undefined) return { code: "json_missing", ...place }
  if (issue.code === "too_big") {
    const most = Number(issue.maximum)
    if (typeof found === "string") return { code: "json_too_long", ...place, count: found.length, most }
    if (!Array.isArray(found)) return { code: "json_too_high", ...place, most }
    return { code: "json_too_many", ...place, what: short(path.at(-1) ?? ""), count: found.length, most }
  }
  if (issue.code === "too_small" && typeof found === "number" && issue.inclusive)
    return { code: "json_too_low", ...place, least: Number(issue.minimum) }
  if (issue.code === "invalid_value") return { code: "json_not_one_of", ...place, choices: issue.values.join(", ") }
  return { code: "json_wrong", ...place }
}

/** `part`: a value that was made of the input's at this path, to be read in place of the whole. `foreign`: as for `fitted`. */
export type JsonReading = { foreign?: boolean; part?: { at: JsonPath; value: unknown } }

/**
 * Holds a JSON input against a shape. Numbers may stand in quotes. Every unknown key is named: in the refusal json_unknown_key where
 * one would drop data, otherwise in a note. All other refusals name the place and the line.
 */
export function shapedJson<S extends z.ZodType>(
  input: JsonInput,
  shape: S,
  { foreign = false, part = { at: [], value: input.value } }: JsonReading = {},
): Outcome<{ data: z.output<S>; notes: Refusal[] }> {
  const unknown: UnknownKey[] = []
  const value = fitted(shape, part.value, part.at, { unknown, foreign })
  const names = namesOf(unknown)
  const keys = names.slice(0, NAMED).join(", ") + (names.length > NAMED ? ", …" : "")
  const dropping = unknown.find(({ drops }) => drops)
  if (dropping) {
    const { path, key, known, meant } = dropping
    const line = input.lineAt([...path, key])
    const data = { key: short(key), line, known: meant ?? known.join(", "), count: names.length, keys }
    return refuse({ code: "json_unknown_key", ...data })
  }
  const read = shape.safeParse(value, UNTIL_FIRST_FAULT)
  if (read.success) return accept({ data: read.data, notes: keys ? [{ code: "json_keys_unread", keys }] : [] })
  const [issue] = read.error.issues
  return refuse(issue ? faultOf(issue, value, part.at, input) : { code: "json_wrong", at: "/", line: 1 })
}
