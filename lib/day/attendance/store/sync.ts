import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import type { EventHead } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import { openDoors } from "@/lib/core/meeting-state/store"
import type { DoorDevice } from "@/lib/generated/prisma/client"
import { type Role, THE_PROGRAM } from "@/lib/kernel/actor"
import { correctedTime } from "@/lib/kernel/device-clock"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, inTransaction, PREPARED } from "@/lib/platform/db"
import { readTogether } from "@/lib/platform/read-together"
import { derivedKey } from "@/lib/platform/secret"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { mayKeepDoor } from "../policy"
import { feedAfter } from "../queries/log"
import { EVENT_STATE, readRoll, type SharedRoll, sharedRoll } from "../queries/roll"
import { deviceExpiry, selfCodeAt } from "../rules/devices"
import { EARLIEST_ARRIVAL } from "../rules/door"
import { placesInRoll } from "../rules/feed"
import { takesBack } from "../rules/fold"
import { heldMeetings } from "../rules/roll"
import type { SentEntry, SyncInput } from "../schema/inputs"
import type { DeviceCard, SyncAnswer } from "../schema/register"
import { appendEntries, type NewEntry } from "./append"
import { settleRegister } from "./meeting-state"

type Device = Pick<
  DoorDevice,
  "id" | "eventId" | "name" | "door" | "meetingIds" | "userId" | "seenAt" | "openMeetingId" | "showsCode"
> &
  Pick<EventHead, "endsOn" | "zone"> & { state: string; ended: boolean; role: Role | null; areas: string[] | null }

/** How often it is noted that a device is there (milliseconds). */
const HEARTBEAT = 10_000

const deviceByHash = readTogether<string, Device>(
  (tx, hashes) => tx.$queryRaw`
    ${PREPARED} SELECT asked.nth::int,
      d.id, d."eventId", d.name, d.door, d."meetingIds", d."userId", d."seenAt", d."openMeetingId", d."showsCode",
      e."endsOn", e.zone, ${EVENT_STATE} AS state, coalesce(d."endedAt", e."archivedAt") IS NOT NULL AS ended, u.role::text, m.areas
    FROM unnest(${[...hashes]}::text[]) WITH ORDINALITY AS asked (hash, nth)
    JOIN "DoorDevice" d ON d."tokenHash" = asked.hash JOIN "Event" e ON e.id = d."eventId"
    LEFT JOIN "User" u ON u.id = d."userId" AND u."disabledAt" IS NULL
    LEFT JOIN "EventMember" m ON m."userId" = d."userId" AND m."eventId" = e.id`,
)

async function deviceByToken(token: string, now: Date): Promise<Outcome<Device>> {
  const device = await deviceByHash(db(), linkTokenHash(token))
  if (!device) return refuse({ code: "device_unpaired" })
  const { userId: id, role, name, areas } = device
  const allowed = id === null || (role !== null && mayKeepDoor({ kind: "user", id, name, role }, areas && { areas }))
  return device.ended || !allowed || deviceExpiry(device) <= now.getTime()
    ? refuse({ code: "device_ended" })
    : accept(device)
}

const rollOf = async ({ eventId, meetingIds, state }: Device, meetingId: string, now: Date) =>
  meetingIds.includes(meetingId) ? sharedRoll({ eventId, meetingId }, state, now) : null

/** A device with the roll of one of its meetings. Refusals: device_unpaired, device_ended, not_allowed. */
export async function loadDeviceRoll(
  token: string,
  meetingId: string,
  now: Date,
): Promise<Outcome<Pick<Device, "eventId" | "name"> & Pick<SharedRoll, "roll">>> {
  const found = await deviceByToken(token, now)
  if (!found.ok) return found
  const { eventId, name } = found.value
  const shared = await rollOf(found.value, meetingId, now)
  return shared ? accept({ eventId, name, roll: shared.roll }) : refuse({ code: "not_allowed" })
}

/** Nonces of the entries that these want to take back, but that others wrote: that needs a name and a reason. */
async function writtenByOthers(device: Device, meetingId: string, entries: readonly SentEntry[]): Promise<Set<string>> {
  const wanted = entries.filter(takesBack).map(({ voids }) => voids)
  if (wanted.length === 0) return new Set()
  const rows = await db().registerEntry.findMany({
    where: { meetingId, nonce: { in: wanted }, byId: { not: device.id } },
    select: { nonce: true },
  })
  return new Set(rows.map(({ nonce }) => nonce))
}

/** The first arrival opens the doors, and scans that reach a closed meeting may be the first of its register. */
async function followScans(device: Device, { roll, state }: SharedRoll, saved: readonly NewEntry[], now: Date) {
  const input = { eventId: device.eventId, meetingId: roll.meetingId }
  const timely = ({ kind, at }: NewEntry): boolean => kind === "IN" && at >= roll.startsAt - EARLIEST_ARRIVAL
  if (state.phase === "notBegun" && saved.some(timely))
    await inTransaction(async (tx) =>
      accept(await openDoors(tx, { kind: "system", name: device.door }, { ...input, title: roll.title }, now)),
    )
  if (state.phase === "closed" && saved.length > 0)
    await inTransaction(async (tx) => {
      await lockForDay(tx, THE_PROGRAM, device.eventId, mayKeepDoor)
      const current = await readRoll(input, now, tx)
      return accept(current && (await settleRegister(tx, current)))
    })
}

/** Saves what can be saved, and returns the nonces of the rest. */
async function saveEntries(device: Device, { entries, sentAt }: SyncInput, now: Date): Promise<string[]> {
  const refused: string[] = []
  for (const [meetingId, sent] of groupedBy(entries, (entry) => entry.meetingId)) {
    const shared = await rollOf(device, meetingId, now)
    const foreign = await writtenByOthers(device, meetingId, shared ? sent : [])
    const good: NewEntry[] = []
    for (const entry of sent) {
      if (!shared || !placesInRoll(shared.roll).has(entry.participationId) || foreign.has(entry.voids))
        refused.push(entry.nonce)
      else
        good.push({
          ...entry,
          voids: takesBack(entry) ? entry.voids : "",
          door: device.door,
          at: correctedTime(entry.at, sentAt, now.getTime()),
        })
    }
    await appendEntries(db(), { eventId: device.eventId, meetingId }, good, device, now)
    if (shared) await followScans(device, shared, good, now)
  }
  return refused
}

async function cardOf(device: Device): Promise<DeviceCard> {
  const latest = await latestPublished(db(), device.eventId)
  const meetings = (latest ? heldMeetings(latest.snapshot) : [])
    .filter(({ id }) => device.meetingIds.includes(id))
    .map(({ id, title, startsAt, endsAt }) => ({
      id,
      title,
      startsAt: Date.parse(startsAt),
      endsAt: Date.parse(endsAt),
    }))
  return { name: device.name, door: device.door, zone: device.zone, expiresAt: deviceExpiry(device), meetings }
}

/**
 * Takes a device's entries and tells it what is new. The entries are on disk when this resolves, and sending them again
 * changes nothing. Refusals: device_unpaired, device_ended.
 */
export async function syncDevice(token: string, input: SyncInput, now: Date): Promise<Outcome<SyncAnswer>> {
  const found = await deviceByToken(token, now)
  if (!found.ok) return found
  const device = found.value
  const refused = await saveEntries(device, input, now)
  const shared = await rollOf(device, input.meetingId, now)
  const feed = shared && (await feedAfter(shared, input))
  const openMeetingId = shared ? input.meetingId : ""
  const showsCode = input.showsCode && shared?.roll.endedAt === null
  const due = Math.abs(now.getTime() - (device.seenAt?.getTime() ?? 0)) > HEARTBEAT
  if (due || openMeetingId !== device.openMeetingId || showsCode !== device.showsCode)
    await db().doorDevice.updateMany({ where: { id: device.id }, data: { seenAt: now, openMeetingId, showsCode } })
  return accept({
    now: now.getTime(),
    refused,
    feed,
    device: !feed || feed.roll ? await cardOf(device) : undefined,
    selfCode: showsCode ? selfCodeAt(derivedKey("self-check-in"), device.id, openMeetingId, now.getTime()) : undefined,
  })
}
