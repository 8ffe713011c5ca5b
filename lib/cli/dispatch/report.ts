import type { Translator } from "next-intl"
import { type DispatchNames, whySentence } from "@/lib/cars/dispatch/rules/words"
import type { DispatchPlan, UnservedReason } from "@/lib/cars/dispatch/schema"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData, type SentenceValue } from "@/lib/kernel/sentence"
import type { ProblemFile } from "./problem-file"

type Id = string | number
type Words = { readonly t: Translator<"dispatch">; readonly locale: Locale }

/** What `--json` prints. Times and cost are not rounded. A car that stays at home has no route. */
export type DispatchResult = {
  readonly cost: number
  readonly routes: readonly {
    readonly vehicle: Id
    readonly leaves: number
    readonly returns: number
    readonly stops: readonly { readonly request: Id; readonly kind: "pickUp" | "dropOff"; readonly begin: number }[]
  }[]
  readonly unserved: readonly { readonly request: Id; readonly because: string }[]
}

/** A reason names the obstacles of so many cars. */
export const NAMED_CARS = 5

const short = (value: number): string => String(Math.round(value * 100) / 100)

/** The times of a problem file are plain numbers, not times of day. */
function plain(value: SentenceValue, locale: Locale): string | number {
  if (typeof value !== "object") return value
  return "list" in value ? listed(value.list, locale) : "time" in value ? short(value.time) : ""
}

function because(reason: UnservedReason, cars: number, { t, locale }: Words): string {
  const names: DispatchNames = {
    place: (place) => t("command.place", { place }),
    request: (request) => t("command.request", { request }),
  }
  const text = (why: Parameters<typeof whySentence>[0]): string => {
    const { key, values } = whySentence(why, names)
    return messageOfData(
      t,
      key,
      Object.fromEntries(Object.entries(values).map(([name, value]) => [name, plain(value, locale)])),
    )
  }
  if (reason.code !== "no_car") return text(reason)
  const byText = new Map<string, string[]>()
  for (const { vehicle, obstacle } of reason.cars)
    byText.set(text(obstacle), [...(byText.get(text(obstacle)) ?? []), vehicle])
  const lines = [...byText].map(([why, vehicles]) => t("command.cars", { vehicles: listed(vehicles, locale), why }))
  const more = cars - reason.cars.length
  return [text(reason), ...lines, ...(more > 0 ? [t("command.moreCars", { count: more })] : [])].join(" ")
}

/** The plan in the file's terms: a car's trips make one route. */
export function resultOf(file: ProblemFile, plan: DispatchPlan, words: Words): DispatchResult {
  const ids = new Map(file.requests.map(({ id }) => [String(id), id]))
  const idOf = (request: string): Id => ids.get(request) ?? request
  const routes = file.vehicles
    .map(({ id }) => ({ id, trips: plan.trips.filter(({ vehicle }) => vehicle === String(id)) }))
    .filter(({ trips }) => trips.length > 0)
    .map(({ id, trips }) => ({
      vehicle: id,
      leaves: Math.min(...trips.map(({ leaves }) => leaves)),
      returns: Math.max(...trips.map(({ returns }) => returns)),
      stops: trips.flatMap(({ stops }) =>
        stops.map(({ request, kind, begin }) => ({ request: idOf(request), kind, begin })),
      ),
    }))
  const unserved = plan.unserved.map(({ request, reason }) => ({
    request: idOf(request),
    because: because(reason, file.vehicles.length, words),
  }))
  return { cost: plan.metres, routes, unserved }
}

export function resultLines(file: ProblemFile, { cost, routes, unserved }: DispatchResult, { t }: Words): string[] {
  const requests = new Map(file.requests.map((request) => [request.id, request]))
  const lines = routes.flatMap(({ vehicle, leaves, returns, stops }) => [
    t("command.route", { vehicle: String(vehicle), leaves: short(leaves), returns: short(returns) }),
    ...stops.map(({ request, kind, begin }) => {
      const place = String(requests.get(request)?.[kind].place)
      return t("command.stop", { begin: begin.toFixed(2).padStart(9), kind, request: String(request), place })
    }),
  ])
  const all = file.requests.length
  return [...lines, t("command.total", { requests: all, served: all - unserved.length, cost: cost.toFixed(2) })]
}
