import type { z } from "zod"
import { daySpan } from "@/lib/cars/cars/queries/plan"
import { writeAudit } from "@/lib/core/audit/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayKeepAccounts } from "../policy"
import type { Price } from "../rules/price"
import { MOST_PRICES, type onePriceInput, type priceInput } from "../schema/money"
import { withAccounts } from "./lock"
import { repriceTrips, type Writing } from "./post"

/** How many finished trips cost something else now. */
type Repriced = { readonly trips: number }

const audited = (price: Price | null) =>
  price && {
    accountDay: price.validFrom,
    perTrip: price.tripFen / 100,
    perKm: price.kmFen / 100,
    perHour: price.waitFen / 100,
  }

async function afterPriceChange(
  writing: Writing,
  before: Price | null,
  after: Price | null,
): Promise<Outcome<Repriced>> {
  const [first] = [before, after].flatMap((price) => price ?? []).sort((a, b) => a.validFrom.localeCompare(b.validFrom))
  if (!first) return accept({ trips: 0 })
  const subject = { kind: "car_account", id: first.id, title: (after ?? first).validFrom }
  await writeAudit(writing.tx, writing.actor, {
    action: "car_account.price",
    subject,
    before: audited(before),
    after: audited(after),
  })
  const { zone } = await officeSettingsOf(writing.tx)
  return accept({ trips: await repriceTrips(writing, fromMinutes(daySpan(first.validFrom, zone).from)) })
}

/** Adds or changes a line of the price list. Refusals: account_gone, price_empty, price_known, too_many_records. */
export const savePrice = (
  actor: Actor,
  { priceId, ...input }: z.output<typeof priceInput>,
  now: Date,
): Promise<Outcome<Repriced>> =>
  withAccounts<Repriced>(actor, mayKeepAccounts, async (tx) => {
    const { validFrom, kind, hired } = input
    const before = await tx.carPrice.findUnique({ where: { id: priceId } })
    if (priceId && !before) return refuse({ code: "account_gone" })
    if (input.tripFen === null && input.kmFen === null && input.waitFen === null)
      return refuse({ code: "price_empty", input: "kmFen" })
    if ((await tx.carPrice.count({ where: { validFrom, kind, hired, id: { not: priceId } } })) > 0)
      return refuse({ code: "price_known", input: "validFrom" })
    if (!before && (await tx.carPrice.count()) >= MOST_PRICES)
      return refuse({ code: "too_many_records", most: MOST_PRICES })
    const data = {
      validFrom,
      kind,
      hired,
      tripFen: input.tripFen ?? 0,
      kmFen: input.kmFen ?? 0,
      waitFen: input.waitFen ?? 0,
    }
    const after = before
      ? await tx.carPrice.update({ where: { id: priceId }, data })
      : await tx.carPrice.create({ data })
    return afterPriceChange({ tx, actor, now }, before, after)
  })

export const deletePrice = (
  actor: Actor,
  { priceId }: z.output<typeof onePriceInput>,
  now: Date,
): Promise<Outcome<Repriced>> =>
  withAccounts<Repriced>(actor, mayKeepAccounts, async (tx) => {
    const before = await tx.carPrice.findUnique({ where: { id: priceId } })
    if (!before) return refuse({ code: "account_gone" })
    await tx.carPrice.delete({ where: { id: priceId } })
    return afterPriceChange({ tx, actor, now }, before, null)
  })
