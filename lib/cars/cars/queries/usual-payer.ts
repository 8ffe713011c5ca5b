import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Tx } from "@/lib/platform/db"
import { dayIn } from "../rules/rides"
import type { CarRequest, Payer } from "../schema/request"

/** The persons who have an allowance in a year. */
export async function personsWithAllowance(tx: Tx, year: string): Promise<Set<string>> {
  const granted = await tx.carEntry.groupBy({
    by: ["personId"],
    where: { kind: "GRANT", day: { gte: `${year}-01-01`, lte: `${year}-12-31` } },
    _sum: { fen: true },
  })
  return new Set(granted.flatMap(({ personId, _sum }) => (personId && (_sum.fen ?? 0) > 0 ? personId : [])))
}

/** Who pays unless somebody is chosen: the first of the riders who have an allowance in the year of the ride, and else the office (null). */
export async function usualPayer(tx: Tx, riderIds: readonly string[], at: number): Promise<Payer | null> {
  const holders = await personsWithAllowance(tx, dayIn(await officeSettingsOf(tx), at).slice(0, 4))
  return firstHolder(riderIds, holders)
}

function firstHolder(riderIds: readonly string[], holders?: ReadonlySet<string>): Payer | null {
  const id = riderIds.find((riderId) => holders?.has(riderId))
  return id ? { kind: "person", id } : null
}

/** The requests, with each payer that is still open as today's allowances make it. */
export async function resolveOpenPayers(tx: Tx, requests: CarRequest[]): Promise<CarRequest[]> {
  const open = requests.filter(({ payerIsOpen }) => payerIsOpen)
  if (open.length === 0) return requests
  const office = await officeSettingsOf(tx)
  const yearOf = ({ at }: CarRequest): string => dayIn(office, at).slice(0, 4)
  const holders = new Map<string, ReadonlySet<string>>()
  for (const year of new Set(open.map(yearOf))) holders.set(year, await personsWithAllowance(tx, year))
  return requests.map((request) => {
    if (!request.payerIsOpen) return request
    const payer = firstHolder(request.riderIds, holders.get(yearOf(request)))
    return { ...request, payer, payerName: request.riders.find(({ personId }) => personId === payer?.id)?.name ?? "" }
  })
}
