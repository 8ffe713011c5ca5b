import type { MessageKey } from "next-intl"
import { z } from "zod"
import type { Locale } from "@/lib/kernel/locale"
import type { Problem } from "@/lib/schedule/arrangement/schema"
import { readJson } from "../files/json"
import { InputError } from "../input-error"
import { overLimit, PROBLEM_LIMITS } from "./limits"

const index = z.number().int().min(0)
const id = z.union([z.string().min(1).max(200), z.number()])

/** The input format: OptaPlanner's meeting scheduling as JSON. Its other fields, such as weights and topics, are not read. */
const problemFile = z.object({
  grainMinutes: z.number().int().min(1).max(1440).default(15),
  days: z.array(z.unknown()).max(1000).optional(),
  timeGrains: z
    .array(z.object({ index: index.optional(), day: index.max(999), startMinute: index.max(1440) }))
    .min(1)
    .max(PROBLEM_LIMITS.grains),
  rooms: z
    .array(z.object({ id, name: z.string().max(200).optional(), capacity: index.max(1_000_000) }))
    .min(1)
    .max(PROBLEM_LIMITS.rooms),
  people: z.array(z.unknown()).max(PROBLEM_LIMITS.people),
  meetings: z
    .array(
      z.object({
        id,
        durationInGrains: z.number().int().min(1).max(20_000),
        required: z.array(index).max(100_000).default([]),
        preferred: z.array(index).max(100_000).default([]),
      }),
    )
    .max(PROBLEM_LIMITS.meetings),
})

export type ProblemFile = {
  problem: Problem
  /** The ids in the file. */
  ids: readonly (string | number)[]
}

/** Reads a problem. Throws InputError naming the invalid meeting, room or grain. */
export function readProblem(file: string, locale: Locale): ProblemFile {
  const read = readJson(file, problemFile, locale, { foreign: true })
  const wrong = (key: MessageKey<"commands.input.arrange">, values: Record<string, string | number>) =>
    new InputError(`arrange.${key}`, { file, ...values })
  const { timeGrains, rooms, people, meetings } = read
  for (const [at, grain] of timeGrains.entries()) {
    const before = timeGrains[at - 1]
    if (grain.index !== undefined && grain.index !== at) throw wrong("grain_index", { place: at, index: grain.index })
    if (!before) continue
    const later =
      grain.day > before.day ||
      (grain.day === before.day && grain.startMinute >= before.startMinute + read.grainMinutes)
    if (!later) throw wrong("grain_order", { place: at })
  }
  for (const [what, list] of [
    ["room", rooms],
    ["meeting", meetings],
  ] as const) {
    const seen = new Set<string>()
    for (const record of list) {
      if (seen.has(String(record.id))) throw wrong("twice", { what, id: String(record.id) })
      seen.add(String(record.id))
    }
  }
  for (const { id: meeting, required, preferred } of meetings) {
    const seen = new Set<number>()
    for (const person of [...required, ...preferred]) {
      if (person >= people.length) throw wrong("no_person", { meeting: String(meeting), person, people: people.length })
      if (seen.has(person)) throw wrong("person_twice", { meeting: String(meeting), person })
      seen.add(person)
    }
  }
  const over = overLimit(read)
  if (over) throw wrong("too_large", over)
  const days = timeGrains.reduce((most, { day }) => Math.max(most, day + 1), read.days?.length ?? 0)
  return {
    ids: meetings.map((meeting) => meeting.id),
    problem: {
      grainMinutes: read.grainMinutes,
      days,
      grains: timeGrains.map(({ day, startMinute }) => ({ day, startMinute })),
      rooms: rooms.map((room) => ({
        id: String(room.id),
        name: room.name ?? String(room.id),
        capacity: room.capacity,
      })),
      people: people.length,
      meetings: meetings.map((meeting) => ({ ...meeting, id: String(meeting.id) })),
    },
  }
}
