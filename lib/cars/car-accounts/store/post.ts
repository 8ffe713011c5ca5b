import { requestsOf } from "@/lib/cars/cars/queries/requests"
import { personsWithAllowance } from "@/lib/cars/cars/queries/usual-payer"
import { inParts } from "@/lib/core/people/store/in-parts"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { payerColumns } from "../queries/entries"
import { pricesOf } from "../queries/prices"
import { sheetsOf } from "../queries/sheets"
import { costOf, entriesToReach, type NewEntry } from "../rules/entries"
import { postingsOf } from "../rules/sheet"
import type { EntryKind } from "../schema/money"
import type { TripChanges, TripSheet } from "../schema/register"

/** A write in a transaction that has locked the cars and checked the right. */
export type Writing = { readonly tx: Tx; readonly actor: Actor; readonly now: Date }

type Line = NewEntry & { readonly kind: EntryKind; readonly tripId?: string | null; readonly note?: string }

export async function addEntries({ tx, actor, now }: Writing, lines: readonly Line[]): Promise<void> {
  // Entries of one moment are read in the order of their ids.
  const ids = lines.map(() => newId()).sort()
  const rows = lines.map(({ payer, ...line }, at) => ({
    ...line,
    ...payerColumns(payer),
    id: ids[at],
    byName: actor.name,
    at: now,
  }))
  for (const data of inParts(rows)) await tx.carEntry.createMany({ data })
}

/** A payer whom nobody chose is final once a trip has been charged to them. */
async function settlePayers(tx: Tx, tripIds: string[]): Promise<void> {
  for (const part of inParts(tripIds))
    for (const { id, payer } of await requestsOf(tx, { payerIsOpen: true, stops: { some: { tripId: { in: part } } } }))
      await tx.carRequest.update({ where: { id }, data: { payerIsOpen: false, payerPersonId: payer?.id ?? null } })
}

type Reposted = { readonly tripId: string; readonly before: number; readonly after: number }

/** Brings the accounts in line with these trips and the price list. Returns the trips whose entries had to change, with their costs. */
export async function postTrips(writing: Writing, where: Prisma.TripWhereInput, note = ""): Promise<Reposted[]> {
  const prices = await pricesOf(writing.tx)
  const sheets = await sheetsOf(writing.tx, where)
  const holders = new Map<string, ReadonlySet<string>>()
  for (const year of new Set(sheets.map(({ day }) => day.slice(0, 4))))
    holders.set(year, await personsWithAllowance(writing.tx, year))
  const wanted = (trip: TripSheet) => postingsOf(trip, prices, holders.get(trip.day.slice(0, 4)) ?? new Set())
  const trips = sheets
    .map((trip) => ({ trip, added: entriesToReach(trip.entries, wanted(trip)) }))
    .filter(({ added }) => added.length > 0)
  await addEntries(
    writing,
    trips.flatMap(({ trip, added }) => added.map((entry): Line => ({ ...entry, kind: "TRIP", tripId: trip.id, note }))),
  )
  await settlePayers(
    writing.tx,
    trips.map(({ trip }) => trip.id),
  )
  return trips.map(({ trip, added }) => ({
    tripId: trip.id,
    before: costOf(trip.entries),
    after: costOf([...trip.entries, ...added]),
  }))
}

/** After a change of the price list: prices the finished trips from `since` on anew, and records a correction for each that changes. */
export async function repriceTrips(writing: Writing, since: Date): Promise<number> {
  const changed = await postTrips(writing, { state: "DONE", startsAt: { gte: since } })
  const rows = changed.map(({ tripId, before, after }) => {
    const changes: TripChanges = [{ field: "cost", from: (before / 100).toFixed(2), to: (after / 100).toFixed(2) }]
    return { tripId, reason: "", changes, byName: writing.actor.name, at: writing.now }
  })
  for (const data of inParts(rows)) await writing.tx.tripCorrection.createMany({ data })
  return changed.length
}
