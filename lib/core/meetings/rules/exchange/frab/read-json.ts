import type { z } from "zod"
import { readEventsJson } from "../events-json/read"
import { type JsonRead, readJson } from "../json-lines"
import {
  decodeFile,
  faultList,
  MAX_MEETINGS,
  type ReaderResult,
  type ReadInput,
  type ReportFault,
  shorten,
  Unreadable,
} from "../programme"
import type { FrabEvent } from "./event"
import { frabJsonDay, frabJsonEvent, frabJsonFile } from "./json-schema"
import { readEvents } from "./read-events"

/** The line of the innermost object on a path. */
function lineAt(value: unknown, path: readonly PropertyKey[], lineOf: JsonRead["lineOf"]): number {
  let line = lineOf(value) ?? 1
  let at = value
  for (const key of path) {
    at = typeof at === "object" && at !== null ? (at as Record<PropertyKey, unknown>)[key] : undefined
    line = lineOf(at) ?? line
  }
  return line
}

/** Validates one part against its schema. Reports each error with its name and line. */
function checked<S extends z.ZodType>(
  schema: S,
  value: unknown,
  lineOf: JsonRead["lineOf"],
  tell: ReportFault,
): z.output<S> | null {
  const parsed = schema.safeParse(value)
  if (parsed.success) return parsed.data
  for (const issue of parsed.error.issues.slice(0, 5)) {
    const what = issue.path.map(String).join(".")
    const absent = issue.code === "invalid_type" && !has(value, issue.path)
    tell(lineAt(value, issue.path, lineOf), absent ? "missing" : "wrong_value", {
      what: shorten(what),
      title: titleOf(value),
    })
  }
  return null
}

function has(value: unknown, path: readonly PropertyKey[]): boolean {
  let at = value
  for (const key of path) {
    if (typeof at !== "object" || at === null || !Object.hasOwn(at, key)) return false
    at = (at as Record<PropertyKey, unknown>)[key]
  }
  return true
}

const titleOf = (value: unknown): string => {
  const title = typeof value === "object" && value !== null && "title" in value ? value.title : ""
  return typeof title === "string" ? shorten(title) : ""
}

function eventOf(event: z.output<typeof frabJsonEvent>, line: number, day: string, room: string): FrabEvent {
  return {
    line,
    day,
    id: String(event.id),
    guid: event.guid,
    title: event.title,
    type: event.type ?? "",
    track: event.track ?? "",
    room: event.room || room,
    date: event.date,
    start: event.start,
    duration: event.duration,
    end: event.end ?? "",
    subtitle: event.subtitle ?? "",
    abstract: event.abstract ?? "",
    description: event.description ?? "",
    persons: event.persons.map((person) => ({
      id: String(person.id ?? person.code ?? ""),
      guid: person.guid ?? "",
      name: person.public_name ?? person.name ?? "",
    })),
  }
}

/**
 * Reads a frab schedule, or another list of events, in JSON. Validates part by part, so that every fault has a line
 * number.
 */
export function readFrabJson(bytes: Uint8Array, input: ReadInput): ReaderResult {
  const json = readJson(decodeFile(bytes).text)
  const { value, lineOf } = json
  const isFrab = typeof value === "object" && value !== null && "schedule" in value
  const other = isFrab ? null : readEventsJson(json, input)
  if (other) return other
  const { zone } = input
  const { tell, faults } = faultList()
  const file = checked(frabJsonFile, value, lineOf, tell)
  const conference = file?.schedule.conference
  const events: FrabEvent[] = []
  for (const rawDay of conference?.days ?? []) {
    const day = checked(frabJsonDay, rawDay, lineOf, tell)
    for (const [room, list] of Object.entries(day?.rooms ?? {}))
      for (const raw of list) {
        const line = lineOf(raw) ?? 1
        if (events.length >= MAX_MEETINGS)
          throw new Unreadable({ line, code: "too_many_meetings", data: { most: MAX_MEETINGS } })
        const event = checked(frabJsonEvent, raw, lineOf, tell)
        if (event) events.push(eventOf(event, line, day?.date ?? "", room))
      }
  }
  const head = { title: conference?.title ?? "", zoneName: conference?.time_zone_name ?? "", dayChange: "" }
  const read = readEvents("frab-json", head, events, { zone, tell, faults })
  // Report an empty file only when nothing else is wrong.
  return faults.length > 1 ? { ...read, faults: faults.filter(({ code }) => code !== "empty") } : read
}
