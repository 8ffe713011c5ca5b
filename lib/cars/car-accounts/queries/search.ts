import { ticketOf } from "@/lib/cars/cars/rules/rides"
import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { allowancesOf } from "../rules/allowance"
import { payerKey } from "../schema/money"
import { carAccountAccessOf } from "./access"
import { daysIn, entriesOf } from "./entries"

export const order = 70
const MOST = 3
/** "2027-0012", "0012", "派车单 12 号". */
const TICKET = /^(?:派车单)? ?(?:(\d{4})-)?(\d{1,5}) ?号?$/

/** Trips by the number of their slip, and this year's allowances by their holders. */
export async function search({ actor, query, locale, best }: SearchQuestion): Promise<SearchHit[]> {
  const access = await carAccountAccessOf(actor, clock.now())
  if (!access) return []
  const t = wordsFor(locale, "carAccounts")
  const [, year, number] = TICKET.exec(query.normalize("NFKC").trim()) ?? []
  if (number) {
    const where = { number: Number(number), year: year ? Number(year) : undefined }
    const trips = await db().trip.findMany({ where, include: { vehicle: true }, orderBy: { year: "desc" }, take: MOST })
    return trips.map((trip) => ({
      kind: "trip",
      key: trip.id,
      text: t("slip.numbered", { ticket: ticketOf(trip) }),
      aside: `${dayOf(trip.startsAt, access.zone)} · ${trip.vehicle.name}`,
      href: `/cars/register/${trip.id}`,
    }))
  }
  if (!access.mayKeep) return []
  const thisYear = Number(access.today.slice(0, 4))
  const holders = allowancesOf(await entriesOf(db(), { kind: "GRANT", day: daysIn(thisYear) }), thisYear, access.today)
  return best(holders, ({ payer }) => payer.name, MOST).map(({ payer }) => ({
    kind: "allowance",
    key: payer.id,
    text: payer.name,
    aside: t("allowances.title"),
    href: `/cars/allowances/statement?payer=${payerKey(payer)}`,
  }))
}
