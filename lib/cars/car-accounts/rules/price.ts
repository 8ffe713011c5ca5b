import { sharesOf } from "@/lib/kernel/money"

/** The highest price of a trip or of an hour's waiting, and the highest tolls (fen). */
export const MOST_PRICE_FEN = 2_000_000

/** One line of the price list. `kind` "" holds for vehicles without a line of their own; `waitFen` is for an hour. */
export type Price = {
  readonly id: string
  readonly validFrom: string
  readonly kind: string
  readonly hired: boolean
  readonly tripFen: number
  readonly kmFen: number
  readonly waitFen: number
}

type Use = { readonly metres: number; readonly waitingMinutes: number }
export type PricedTrip = Use & { readonly day: string; readonly kind: string; readonly hired: boolean }

/** The latest line on that day for the kind of vehicle, or else for all kinds. Hired vehicles have lines of their own. */
export function priceFor(prices: readonly Price[], trip: Omit<PricedTrip, keyof Use>): Price | null {
  const valid = prices
    .filter(({ validFrom, hired }) => validFrom <= trip.day && hired === trip.hired)
    .sort((a, b) => b.validFrom.localeCompare(a.validFrom))
  return valid.find(({ kind }) => kind === trip.kind) ?? valid.find(({ kind }) => kind === "") ?? null
}

const drivingFen = (price: Price, { metres }: Use): number => price.tripFen + Math.round((price.kmFen * metres) / 1000)
const waitingFen = (price: Price, { waitingMinutes }: Use): number => Math.round((price.waitFen * waitingMinutes) / 60)

/**
 * Each ride's share, in fen. The drive and `extraFen` (tolls) are split by how far each rode, and the waiting by how long the car
 * waited for each. The shares add up to the whole exactly. Without a price only the tolls are split.
 */
export function tripShares(
  prices: readonly Price[],
  trip: PricedTrip & { readonly rides: readonly Use[]; readonly extraFen?: number },
): number[] {
  const price = priceFor(prices, trip)
  const distances = trip.rides.map(({ metres }) => metres)
  const waits = trip.rides.map(({ waitingMinutes }) => waitingMinutes)
  const driving = sharesOf((price ? drivingFen(price, trip) : 0) + (trip.extraFen ?? 0), distances)
  const waiting = sharesOf(price ? waitingFen(price, trip) : 0, waits)
  return driving.map((share, ride) => share + (waiting[ride] ?? 0))
}
