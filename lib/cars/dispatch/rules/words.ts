import type { Sentence, SentenceValue } from "@/lib/kernel/sentence"
import type { Obstacle, RequestFault } from "../schema"

/** What the caller calls a place and a request, such as by its passenger. */
export type DispatchNames = { readonly place: (id: string) => string; readonly request: (id: string) => string }

type Why = RequestFault | Obstacle | { readonly code: "no_car" }

const rounded = (minutes: number): number => Math.round(minutes * 100) / 100

function valuesOf(why: Why, names: DispatchNames): Record<string, SentenceValue> {
  if (why.code === "no_travel_time") return { from: names.place(why.from), to: names.place(why.to) }
  if (why.code === "window_reversed") return { leg: why.leg, kind: why.kind }
  if ("needs" in why) return { needs: rounded(why.needs), has: rounded(why.has) }
  if ("seats" in why) return { load: why.load, seats: why.seats }
  if (!("requests" in why)) return {}
  const requests = { list: [...new Set(why.requests.map(names.request))] }
  return why.code === "busy" ? { requests, from: { time: why.from }, to: { time: why.to } } : { requests }
}

/**
 * The sentence (messages `dispatch`) for a fault or an obstacle. That of `no_car` is a heading for the
 * obstacles of the cars. Times are read as minutes since the epoch.
 */
export function whySentence(why: Why, names: DispatchNames): Sentence {
  const key = why.code === "busy" && why.requests.length === 0 ? "out_of_reach" : why.code
  return { key: `why.${key}`, values: key === why.code ? valuesOf(why, names) : {} }
}
