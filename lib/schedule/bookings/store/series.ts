import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction, lockRooms } from "@/lib/core/holds/store/transaction"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { OfficeSettings } from "@/lib/core/office/schema"
import { bookingNews, recordWebhooks } from "@/lib/core/webhooks/store/record"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { mayBook, mayDecide } from "../policy"
import { seriesWorld } from "../queries/series-world"
import { checkBookable } from "../rules/check-slot"
import { holderIn } from "../rules/clash"
import { type Laid, laySeries } from "../rules/lay-series"
import { seriesTimes } from "../rules/series-input"
import type { BookingRefusal, CreateSeries } from "../schema"
import { type Owner, writeClaims } from "./ledger"
import { notifyApprovers } from "./notify"
import { checkPeople, columnsOf, requiredOf, takenBy } from "./open"

export type SeriesMade = { id: string; bookings: number; skipped: number; contested: number; requested: number }

/** All rooms the occurrences of a series may use. */
export const roomsOfSeries = (input: CreateSeries): string[] => [
  input.roomId,
  ...input.choices.flatMap((choice) => (choice.choice === "move" ? choice.roomId : [])),
]

/**
 * Creates a recurring booking completely or not at all. Every occurrence in conflict needs a choice (move, skip, keep);
 * otherwise refuses `occurrences_undecided` with the number and the first one. Conflicts are checked again under the
 * rooms' locks. Other refusals: those of a single booking and of the rule.
 */
export const createSeries = (
  actor: Actor,
  input: CreateSeries,
  now: Date,
): Promise<Outcome<SeriesMade, BookingRefusal>> =>
  ledgerTransaction(
    async (tx): Promise<Outcome<SeriesMade, BookingRefusal>> => {
      if (!mayBook(actor)) return refuse({ code: "not_allowed" })
      const settings = await officeSettingsOf(tx)
      const people = await checkPeople(tx, actor, input.people)
      if (!people.ok) return people
      await lockRooms(tx, roomsOfSeries(input))
      return writeSeries(tx, actor, { ...input, people: people.value }, settings, now)
    },
    { holder: () => firstTaken(actor, input, now) },
  )

/** When all tries have failed: finds out who has the room at the first conflict. */
async function firstTaken(actor: Actor, input: CreateSeries, now: Date): Promise<BookingRefusal | null> {
  const settings = await officeSettingsOf()
  const minute = toMinutes(now)
  const times = seriesTimes(input, settings, minute)
  if (!times.ok) return times.refusal
  const { occurrences } = times.value
  const world = await seriesWorld({ roomIds: [input.roomId], occurrences, settings, now: minute })
  const room = world.rooms.get(input.roomId)
  const by = room && occurrences.map((slot) => holderIn(world, room, slot)).find((hold) => hold !== null)
  return room && by ? takenBy(actor, by, null, room, settings.zone) : null
}

/**
 * Writes a series, also when it is changed from one occurrence on. The rooms must be locked and the people checked.
 * `owner`: the person who booked.
 */
export async function writeSeries(
  tx: Tx,
  actor: Actor,
  input: CreateSeries,
  settings: OfficeSettings,
  now: Date,
  owner: Owner = { bookedById: actorId(actor), bookedByName: actor.name },
): Promise<Outcome<SeriesMade, BookingRefusal>> {
  const { zone, ownDays, bookAhead } = settings
  const minute = toMinutes(now)
  const times = seriesTimes(input, settings, minute)
  if (!times.ok) return times
  const { occurrences, minutes } = times.value
  const world = await seriesWorld({ roomIds: roomsOfSeries(input), occurrences, settings, now: minute }, tx)
  const room = world.rooms.get(input.roomId)
  if (!room) return refuse({ code: "no_such_room" })
  if (!room.bookable && !mayDecide(actor, room.keeperId)) return refuse({ code: "room_not_bookable", room: room.title })
  const { title, confidential, choices, people } = input
  const series = laySeries(
    world,
    { room, title, confidential, occurrences, choices },
    (slot, other) =>
      checkBookable(slot, {
        room: other,
        zone,
        ownDays,
        bookAhead,
        now: minute,
        chief: mayDecide(actor, other.keeperId),
      }),
    (by, other) => takenBy(actor, by, null, other, zone),
  )
  if (!series.ok) return series
  const { laid, skipped } = series.value
  const [first] = laid
  if (!first) return refuse({ code: "rule_never", rule: input.rule })
  const id = newId()
  const startsLocal = occurrences[0]?.recurrenceId ?? ""
  const own = { roomId: room.id, rule: input.rule, zone, startsLocal, minutes, skipped, ...owner, createdAt: now }
  await tx.bookingSeries.createMany({ data: [{ id, ...own }] })
  const rows = laid.map((occurrence) => ({ ...occurrence, id: newId(), status: statusIn(actor, occurrence) }))
  await tx.booking.createMany({
    data: rows.map((row) => ({
      ...columnsOf(input, row),
      id: row.id,
      roomId: row.room.id,
      seriesId: id,
      recurrenceId: row.recurrenceId,
      status: row.status,
      ...owner,
      createdAt: now,
    })),
  })
  await tx.bookingPerson.createMany({
    data: rows.flatMap((row) => people.map((person) => ({ ...person, bookingId: row.id }))),
  })
  const requiredIds = requiredOf(people)
  await writeClaims(
    tx,
    owner,
    rows.map(({ id: bookingId, room: place, from, to, contested, status }) => ({
      bookingId,
      room: place,
      from,
      to,
      contested,
      title,
      confidential,
      requiredIds,
      tentative: status === "REQUESTED",
    })),
  )
  const contested = laid.filter((occurrence) => occurrence.contested).length
  await writeAudit(tx, actor, {
    action: "series.create",
    subject: { kind: "series", id, title },
    after: { rule: input.rule, room: room.title, startsLocal, bookings: rows.length, skipped, contested },
  })
  const ids = rows.map((row) => row.id)
  await recordWebhooks(tx, bookingNews("booking.created", ids), now)
  const waiting = rows.filter((row) => row.status === "REQUESTED")
  for (const row of oneForEachRoom(waiting))
    await notifyApprovers(
      tx,
      actor,
      { id: row.id, revision: 0, title, confidential, from: row.from, to: row.to },
      row.room,
      now,
    )
  return accept({ id, bookings: rows.length, skipped: skipped.length, contested, requested: waiting.length })
}

const statusIn = (actor: Actor, { room }: Laid) =>
  room.needsApproval && !mayDecide(actor, room.keeperId) ? ("REQUESTED" as const) : ("CONFIRMED" as const)

/** One booking per room. Those who decide need only one mail for the whole series. */
const oneForEachRoom = <T extends Laid>(rows: readonly T[]): T[] => [
  ...new Map([...rows].reverse().map((row) => [row.room.id, row])).values(),
]
