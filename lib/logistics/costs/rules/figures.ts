import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { hotelNights, nightCount, nightsOf } from "@/lib/logistics/lodging/rules/nights"
import { countedNeeds, tonightOf } from "@/lib/logistics/lodging/rules/situation"
import type { Beds, Lodging, Need } from "@/lib/logistics/lodging/schema"
import { countsOf } from "@/lib/logistics/meals/rules/orders"
import type { CountedSitting } from "@/lib/logistics/meals/schema"
import type {
  CostAccount,
  CostFigures,
  CostItem,
  CostLine,
  CostPart,
  PlannedCosts,
  Quota,
  SubsidyClaim,
} from "../schema"
import {
  attendedDays,
  daysOfPerson,
  type ExpectedPeople,
  hasAssumedDay,
  headsOf,
  type KeptRegister,
  type PeopleByDay,
  plannedDays,
  realDays,
  uncheckedIn,
} from "./days"

type PricedSitting = Pick<CountedSitting, "name" | "priceFen" | "cancelled" | "planned" | "ordered" | "served">

/** All that the costs of a meeting are computed from. */
export type CostSources = ExpectedPeople & {
  /** Minutes since the epoch. */
  readonly now: number
  readonly account: CostAccount
  readonly quota: Quota | null
  readonly items: readonly CostItem[]
  readonly claims: readonly SubsidyClaim[]
  readonly lodging: Beds & Pick<Lodging, "needs" | "bill">
  readonly sittings: readonly PricedSitting[]
}
/** What is known only afterwards. */
export type Happened = { readonly registers: readonly KeptRegister[]; readonly trips: readonly { fen: number }[] }

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)

/** One line for these nights of a hotel, or none without nights. */
function hotelLine(title: string, nights: readonly { rooms: number; fen: number }[]): CostLine[] {
  const quantity = sum(nights.map(({ rooms }) => rooms))
  const fen = sum(nights.map((night) => night.fen))
  return nights.length > 0 ? [{ part: "lodging", kind: "nights", title, quantity, fen }] : []
}

export function nightLines(beds: Beds): CostLine[] {
  const nights = groupedBy(hotelNights(beds), ({ hotelId }) => hotelId)
  return beds.hotels.flatMap(({ id, name }) => hotelLine(name, nights.get(id) ?? []))
}

/** What each hotel has billed, and as an estimate the planned nights that its bill leaves out. */
function billedLines(lodging: CostSources["lodging"]): CostLine[] {
  const planned = hotelNights(lodging)
  return lodging.hotels.flatMap(({ id, name }): CostLine[] => {
    const bill = lodging.bill.filter(({ hotelId }) => hotelId === id)
    const open = planned.filter(({ hotelId, night }) => hotelId === id && !bill.some((line) => line.night === night))
    return [...hotelLine(name, bill), ...hotelLine(name, open).map((line) => ({ ...line, estimated: true }))]
  })
}

/** What a bed costs a night on average. Before any room has a price, it is the quota's part for lodging. */
function bedFen({ lodging, quota }: CostSources): number {
  const priced = lodging.rooms.filter(({ priceFen }) => priceFen > 0)
  if (priced.length === 0) return quota?.lodgingFen ?? 0
  return Math.round(sum(priced.map(({ priceFen }) => priceFen)) / sum(priced.map(({ beds }) => beds)))
}

const needsIn = ({ lodging, now, event }: CostSources): readonly Need[] =>
  countedNeeds(lodging, tonightOf(fromMinutes(now), event.zone))

/** The nights of those who need a bed and have no room. The bill for a night is taken to include them. */
function unbookedLines(sources: CostSources, bill: Lodging["bill"] = []): CostLine[] {
  const lodged = new Set(sources.lodging.stays.map(({ participationId }) => participationId))
  const billed = new Set(bill.map(({ night }) => night))
  const quantity = needsIn(sources)
    .filter(({ participationId }) => !lodged.has(participationId))
    .flatMap(nightsOf)
    .filter((night) => !billed.has(night)).length
  return quantity > 0
    ? [{ part: "lodging", kind: "unbooked", title: "", quantity, fen: quantity * bedFen(sources) }]
    : []
}

/** One line for all sittings of a name, such as lunch. */
function mealLines(sittings: readonly PricedSitting[], eaten: (sitting: PricedSitting) => number): CostLine[] {
  const taken = sittings.filter((sitting) => eaten(sitting) > 0)
  return [...groupedBy(taken, ({ name }) => name)].map(([title, same]) => ({
    part: "meals",
    kind: "meals",
    title,
    quantity: sum(same.map(eaten)),
    fen: sum(same.map((sitting) => eaten(sitting) * sitting.priceFen)),
  }))
}

/** As many as ate; before that is entered, as many as the kitchen was told, or else as were planned. */
const reallyEaten = ({ served, ordered, planned, cancelled }: PricedSitting): number =>
  served ?? (cancelled ? 0 : ordered ? countsOf(ordered).total : planned.total)

export const itemLine = ({ part, title }: CostItem, fen: number): CostLine => ({
  part,
  kind: "item",
  title,
  quantity: 0,
  fen,
})

/** One line for each deputy without a fixed wage, in the order of the list. */
function subsidyLines(
  { participants, claims, account }: CostSources,
  days: (claim: SubsidyClaim) => number,
): CostLine[] {
  const claimOf = new Map(claims.map((claim) => [claim.participationId, claim]))
  return participants.flatMap(({ id: participationId, name: title }): CostLine[] => {
    const claim = claimOf.get(participationId)
    if (!claim) return []
    const quantity = days(claim)
    return [{ part: "subsidy", kind: "subsidy", title, quantity, fen: quantity * account.subsidyFen, participationId }]
  })
}

/** Those whom the registers leave out. With person-days entered by hand, only the number of people still rests on them. */
function uncheckedLines(
  { participants, claims, account, presence }: CostSources,
  registers: readonly KeptRegister[],
  real: PeopleByDay,
): CostLine[] {
  const unchecked = uncheckedIn(registers, real, presence)
  const people = participants.filter(
    ({ id }) => unchecked.has(id) && (account.personDays === null || daysOfPerson(real, id) === 0),
  )
  const unpaid = claims.filter(({ participationId, days }) => days === null && unchecked.has(participationId))
  const line = (part: CostPart, title: string, quantity: number): CostLine => ({
    part,
    kind: "unchecked",
    title,
    quantity,
    fen: 0,
  })
  return [
    ...[...groupedBy(people, ({ groupName }) => groupName)].map(([group, own]) => line("other", group, own.length)),
    ...(unpaid.length > 0 ? [line("subsidy", "", unpaid.length)] : []),
  ]
}

/** 预算 as things stand, and what the checks ask beside it. */
export function plannedCosts(sources: CostSources, isSettled: boolean): PlannedCosts {
  const { quota, items, lodging, sittings } = sources
  const days = plannedDays(sources)
  const heads = headsOf(days)
  const meals = mealLines(sittings, ({ planned }) => planned.total)
  const lines = [
    ...nightLines(lodging),
    ...unbookedLines(sources),
    ...meals,
    ...items.map((item) => itemLine(item, item.budgetFen)),
    ...subsidyLines(sources, ({ participationId }) => daysOfPerson(days, participationId)),
  ]
  const nights = lodging.needs.length > 0 ? sum(needsIn(sources).map(nightCount)) / lodging.needs.length : 0
  const board = sum(meals.map(({ fen }) => fen)) / Math.max(1, heads.people)
  const used = new Set(lodging.stays.map(({ roomId }) => roomId))
  const free = new Set(
    lodging.rooms.filter((room) => used.has(room.id) && room.priceFen === 0).map((room) => room.hotelId),
  )
  const unpriced = [
    ...lodging.hotels.filter(({ id }) => free.has(id)),
    ...sittings.filter(({ planned, priceFen }) => planned.total > 0 && priceFen === 0),
  ]
  return {
    quota,
    budget: { ...heads, quota, lines },
    personFen: Math.round(nights * bedFen(sources) + board),
    days: days.size,
    unpriced: [...new Set(unpriced.map(({ name }) => name))],
    isSettled,
  }
}

/** 决算 as things stand: from the hotels' bills, the meals that were eaten and the people who came. The rest is estimated. */
export function realCosts(sources: CostSources, { registers, trips }: Happened): CostFigures {
  const { quota, items, account } = sources
  const planned = plannedDays(sources)
  const days = realDays(planned, registers, sources.presence)
  const { people, personDays } = headsOf(days)
  const attended = attendedDays(registers)
  const uncounted = sources.sittings.filter((sitting) => sitting.served === null && reallyEaten(sitting) > 0)
  const assumed = sources.claims.filter(
    ({ participationId: id, days: entered }) => entered === null && hasAssumedDay(sources, days, attended, id),
  )
  const driven: CostLine = {
    part: "other",
    kind: "trips",
    title: "",
    quantity: trips.length,
    fen: sum(trips.map(({ fen }) => fen)),
  }
  const lines = [
    ...billedLines(sources.lodging),
    ...unbookedLines(sources, sources.lodging.bill).map((line) => ({ ...line, estimated: true })),
    ...mealLines(sources.sittings, reallyEaten).map((line) => ({
      ...line,
      estimated: uncounted.some(({ name }) => name === line.title),
    })),
    ...(trips.length > 0 ? [driven] : []),
    ...items.map((item) => ({
      ...itemLine(item, item.actualFen ?? item.budgetFen),
      estimated: item.actualFen === null,
    })),
    ...subsidyLines(sources, (claim) => claim.days ?? daysOfPerson(days, claim.participationId)).map((line) => ({
      ...line,
      estimated: assumed.some(({ participationId }) => participationId === line.participationId),
    })),
    ...uncheckedLines(sources, registers, days),
  ]
  const daysEstimated = account.personDays === null && [...days.keys()].some((day) => !attended.has(day))
  return { people, personDays: account.personDays ?? personDays, daysEstimated, quota, lines }
}
