import { randomBytes, randomInt } from "node:crypto"
import type { z } from "zod"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { networkOf } from "@/lib/core/accounts/rules/throttle"
import { count } from "@/lib/core/accounts/store/attempts"
import { noteKnownLinks } from "@/lib/core/accounts/store/known-links"
import { writeAudit } from "@/lib/core/audit/store"
import type { LinkSource } from "@/lib/core/contracts/links"
import { eventsAllowing } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clientAddress } from "@/lib/platform/client-address"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { mayKeepDoor, mayKeepRegister } from "../policy"
import { codeDigest, plainCode } from "../rules/codes"
import { deviceExpiry, pairableSince } from "../rules/devices"
import { heldMeetings } from "../rules/roll"
import type { addDeviceInput, cardInput, endDeviceInput, ownDeviceInput } from "../schema/inputs"

/** Without the characters that are misread. */
const LETTERS = "ABCDEFGHJKMNPQRSTUVWXYZ23456789"
/** Wrong pairing codes from one network before it has to wait. */
const GUESSES = 20

type Wanted = z.output<typeof addDeviceInput> & { readonly userId?: string; readonly sessionId?: string }

async function insertDevice(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  wanted: Wanted,
  now: Date,
): Promise<Outcome<{ code: string }>> {
  const latest = await latestPublished(tx, event.id)
  const published = new Set(latest ? heldMeetings(latest.snapshot).map(({ id }) => id) : [])
  if (wanted.meetingIds.length === 0) return refuse({ code: "device_without_meeting" })
  if (wanted.meetingIds.some((id) => !published.has(id))) return refuse({ code: "meeting_not_published" })
  if (deviceExpiry(event) <= now.getTime()) return refuse({ code: "event_over" })
  const code = Array.from({ length: 8 }, () => LETTERS[randomInt(LETTERS.length)]).join("")
  const { id, name, door } = await tx.doorDevice.create({
    data: { ...wanted, pairingHash: linkTokenHash(code), createdAt: now },
  })
  if (!wanted.userId) await noteKnownLinks(tx, actor, [id])
  const after = { door, meetings: wanted.meetingIds.length }
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "device.create",
    subject: { kind: "device", id, title: name },
    after,
  })
  return accept({ code })
}

/**
 * Adds a device for a door and named meetings. Returns its pairing code, which works once. Refusals: device_without_meeting,
 * meeting_not_published, event_over, and those of `lockForDay`.
 */
export const addDevice = (actor: Actor, input: z.output<typeof addDeviceInput>, now: Date) =>
  inEventAs(actor, input.eventId, mayKeepRegister, (tx, event) => insertDevice(tx, actor, event, input, now))

/** The same for the user's own browser, also for door staff. It writes in their name and ends with their session or their access. */
export const addOwnDevice = (
  actor: UserActor,
  { eventId, meetingId, door, sessionId }: z.output<typeof ownDeviceInput> & { readonly sessionId: string },
  now: Date,
) =>
  inEventAs(actor, eventId, mayKeepDoor, async (tx, event) => {
    // The browser may still hold entries of the meetings it was used for before.
    const earlier = await tx.doorDevice.findMany({
      where: { eventId, userId: actor.id },
      select: { meetingIds: true },
    })
    const latest = await latestPublished(tx, eventId)
    const meetings = latest ? heldMeetings(latest.snapshot) : []
    const kept = meetings.filter(({ id }) => earlier.some((device) => device.meetingIds.includes(id)))
    // When this meeting closes, the door offers the next one in its room.
    const own = meetings.find(({ id }) => id === meetingId)
    const next = own && meetings.find(({ roomId, startsAt }) => roomId === own.roomId && startsAt > own.startsAt)
    const meetingIds = [...new Set([meetingId, ...kept.map(({ id }) => id), ...(next ? [next.id] : [])])]
    return insertDevice(
      tx,
      actor,
      event,
      { eventId, door, meetingIds, name: actor.name, userId: actor.id, sessionId },
      now,
    )
  })

/** Ends a device at once. What it has sent stays; what it still holds is refused. Refuses no_such_device. */
export const endDevice = (actor: Actor, { eventId, deviceId: id }: z.output<typeof endDeviceInput>, now: Date) =>
  inEventAs(actor, eventId, mayKeepRegister, async (tx) => {
    const [device] = await tx.doorDevice.updateManyAndReturn({
      where: { id, eventId, endedAt: null },
      data: { endedAt: now, pairingHash: null },
    })
    if (!device) return refuse({ code: "no_such_device" })
    await writeAudit(tx, actor, {
      eventId,
      action: "device.disable",
      subject: { kind: "device", id, title: device.name },
    })
    return accept(null)
  })

/**
 * Trades a pairing code for the device's token. The device that the browser was before (`formerToken`) ends. Refusals:
 * pairing_code_wrong, too_many_requests.
 */
export async function pairDevice(code: string, formerToken: string, now: Date): Promise<Outcome<{ token: string }>> {
  const counter = { account: "door-device", place: networkOf(await clientAddress()) }
  if ((await count(counter.account, counter.place, GUESSES)).failures > GUESSES)
    return refuse({ code: "too_many_requests" })
  return inTransaction<Outcome<{ token: string }>>(async (tx) => {
    const token = randomBytes(32).toString("base64url")
    const [device] = await tx.doorDevice.updateManyAndReturn({
      where: { pairingHash: linkTokenHash(plainCode(code)), createdAt: { gt: pairableSince(now) } },
      data: { pairingHash: null, tokenHash: linkTokenHash(token), seenAt: now },
    })
    if (!device) return refuse({ code: "pairing_code_wrong" })
    await tx.doorDevice.updateMany({
      where: { tokenHash: linkTokenHash(formerToken), endedAt: null },
      data: { endedAt: now },
    })
    await tx.signInAttempts.updateMany({ where: counter, data: { failures: { decrement: 1 } } })
    const subject = { kind: "device", id: device.id, title: device.name }
    await writeAudit(
      tx,
      { kind: "system", name: device.name },
      { eventId: device.eventId, action: "device.pair", subject },
    )
    return accept({ token })
  })
}

/** Gives a person a card in place of their former one, or takes it away. Refuses no_such_person, card_taken. */
export const bindCard = (actor: Actor, { eventId, participationId, card }: z.output<typeof cardInput>) =>
  inEventAs(actor, eventId, mayKeepRegister, async (tx) => {
    const select = { person: { select: { name: true } } }
    const digest = codeDigest(card)
    const holder = await tx.participation.findFirst({ where: { id: participationId, eventId }, select })
    if (!holder) return refuse({ code: "no_such_person" })
    const other = await tx.participation.findFirst({
      where: { eventId, id: { not: participationId }, card: { digest } },
      select,
    })
    if (other) return refuse({ code: "card_taken", name: other.person.name })
    await tx.checkInCard.deleteMany({ where: { participationId } })
    if (card !== "") await tx.checkInCard.create({ data: { participationId, digest } })
    const subject = { kind: "participation", id: participationId, title: holder.person.name }
    await writeAudit(tx, actor, { eventId, action: card === "" ? "card.delete" : "card.create", subject })
    return accept(null)
  })

/** Whoever saw a pairing code may have paired a phone of their own. A device has no successor: it is added and paired again. */
export const liveLinks: LinkSource = {
  async list(tx, { actor, ids, now }) {
    const eventId = mayKeepRegister(actor, null) ? undefined : { in: await eventsAllowing(actor, mayKeepRegister, tx) }
    const devices = await tx.doorDevice.findMany({
      where: { id: ids && { in: ids }, eventId, userId: null, endedAt: null },
      include: { event: { select: { id: true, title: true, endsOn: true, zone: true } } },
    })
    return devices
      .filter(({ event }) => deviceExpiry(event) > now.getTime())
      .map(({ id, name, seenAt, event }) => ({
        id,
        kind: "device",
        holder: name,
        event: { id: event.id, title: event.title },
        handOver: "byHand",
        href: `/events/${event.id}/attendance`,
        usedAt: seenAt,
      }))
  },
  async end(tx, ids, { now }) {
    await tx.doorDevice.updateMany({
      where: { id: { in: ids }, endedAt: null },
      data: { endedAt: now, pairingHash: null },
    })
  },
}
