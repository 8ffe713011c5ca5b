import { z } from "zod"
import type { Roads } from "@/lib/cars/dispatch/rules/model/roads"
import type { DispatchProblem } from "@/lib/cars/dispatch/schema"
import type { Locale } from "@/lib/kernel/locale"
import { openJson } from "../files/json"
import { InputError } from "../input-error"
import { DISPATCH_JSON, DISPATCH_LIMITS as MOST } from "./limits"

const id = z.union([z.string().min(1).max(200), z.number()])
const number = z.number().min(-MOST.number).max(MOST.number)
const amount = z.number().min(0).max(MOST.number)
/** A limit can be as generous as its writer likes. */
const limit = z.number().min(0)
const place = z.number().int()
const window = {
  from: number.default(0),
  to: z
    .number()
    .min(-MOST.number)
    .default(MOST.number)
    .transform((to) => Math.min(to, MOST.number)),
}
const stop = z.object({ place, ...window, service: amount.default(0) })

const problemFile = z.object({
  points: z
    .array(z.tuple([number, number]))
    .max(MOST.points)
    .optional(),
  travel: z.array(z.array(limit.nullable()).max(MOST.travel)).max(MOST.travel).optional(),
  vehicles: z
    .array(z.object({ id, capacity: limit, place, ...window, maxMinutes: limit.nullish() }))
    .max(MOST.vehicles),
  requests: z
    .array(z.object({ id, load: amount.default(1), maxRide: limit.nullish(), pickUp: stop, dropOff: stop }))
    .max(MOST.requests),
})

export type ProblemFile = z.output<typeof problemFile>

/** Reads a problem. Throws InputError for a file that has not this form; what is wrong with one request is the engine's to name. */
export function readProblemFile(file: string, locale: Locale): ProblemFile {
  const read = openJson(file, locale, DISPATCH_JSON).read(problemFile)
  const { points, travel } = read
  if (!points && !travel) throw new InputError("dispatch.no_places", { file })
  const row = travel?.findIndex((cells) => cells.length !== travel.length) ?? -1
  if (travel && row >= 0)
    throw new InputError("dispatch.not_square", { file, row, count: travel[row]?.length ?? 0, rows: travel.length })
  for (const what of ["vehicles", "requests"] as const) {
    const ids = read[what].map((record) => String(record.id))
    const twice = ids.find((own, index) => ids.indexOf(own) < index)
    if (twice !== undefined) throw new InputError("dispatch.twice", { file, what, id: twice })
  }
  return read
}

/** The ways between the places that are used. A minute is also a unit of distance. `travel` counts if both are given. */
function roadsOf({ points = [], travel, vehicles, requests }: ProblemFile): Roads {
  const named = [...vehicles, ...requests.flatMap(({ pickUp, dropOff }) => [pickUp, dropOff])].map((at) => at.place)
  const used = [...new Set(named)].filter((index) => (travel ?? points)[index] !== undefined)
  const size = used.length + 1
  const minutes = new Float64Array(size * size).fill(Infinity)
  const xs = Float64Array.from(used, (index) => points[index]?.[0] ?? 0)
  const ys = Float64Array.from(used, (index) => points[index]?.[1] ?? 0)
  for (let from = 0; from < used.length; from++) {
    const row = travel?.[used[from] as number]
    for (let to = 0; to < used.length; to++) {
      const across = (xs[from] as number) - (xs[to] as number)
      const up = (ys[from] as number) - (ys[to] as number)
      const way = row ? row[used[to] as number] : Math.sqrt(across * across + up * up)
      minutes[from * size + to] = way ?? (from === to ? 0 : Infinity)
    }
  }
  const indexes = new Map<string | null, number>(used.map((index, at) => [String(index), at]))
  return { size, minutes, metres: minutes, indexOf: (name) => indexes.get(name) ?? size - 1 }
}

export type FileProblem = {
  readonly problem: DispatchProblem
  readonly roads: Roads
  /** The cars that cannot drive at all. */
  readonly leftOut: readonly { readonly vehicle: string; readonly why: "hours" | "place" }[]
}

/** The file as the engine's problem. Its ways go straight into `roads`: as rows of `travel` they would take the memory twice. */
export function problemOf(file: ProblemFile): FileProblem {
  const flawOf = ({ from, to, place: base }: ProblemFile["vehicles"][number]): "hours" | "place" | null =>
    (file.travel ?? file.points)?.[base] === undefined ? "place" : to <= from ? "hours" : null
  const stopOf = (read: z.output<typeof stop>) => ({ ...read, place: String(read.place) })
  const vehicles = file.vehicles
    .filter((vehicle) => !flawOf(vehicle))
    .map(({ id: name, capacity, place: base, from, to, maxMinutes }) => ({
      id: String(name),
      seats: capacity,
      base: String(base),
      from,
      to,
      maxMinutes: maxMinutes ?? undefined,
    }))
  const requests = file.requests.map(({ id: name, load, maxRide, pickUp, dropOff }) => ({
    id: String(name),
    load,
    out: { pickUp: stopOf(pickUp), dropOff: stopOf(dropOff), maxRide: maxRide ?? undefined },
  }))
  const leftOut = file.vehicles
    .map((vehicle) => ({ vehicle: String(vehicle.id), why: flawOf(vehicle) }))
    .filter((flawed): flawed is FileProblem["leftOut"][number] => flawed.why !== null)
  return {
    problem: { travel: { places: [], minutes: [], metres: [] }, vehicles, requests },
    roads: roadsOf(file),
    leftOut,
  }
}
