import { createHash } from "node:crypto"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { eventSettings, isSmallMeeting } from "@/lib/core/events/schema"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { closedAt } from "@/lib/core/meeting-state/rules"
import type { MeetingState } from "@/lib/core/meeting-state/schema"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import { withoutTakenOff } from "@/lib/core/people/queries/taken-off"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { mandatesOf } from "@/lib/core/presence/queries/mandates"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { Prisma } from "@/lib/generated/prisma/client"
import { Recent } from "@/lib/kernel/recent"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { latestPublished, publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { checkInCode, codeDigest } from "../rules/codes"
import { placesInRoll } from "../rules/feed"
import { buildRoll } from "../rules/roll"
import type { MeetingInEvent } from "../schema/inputs"
import type { DoorIndex, Roll } from "../schema/register"

/**
 * The roll of a meeting from the newest published version, or from the one it was closed with. Null when that does not hold
 * the meeting. Callers check permissions.
 */
export async function readRoll({ eventId, meetingId }: MeetingInEvent, now: Date, tx: Tx = db()): Promise<Roll | null> {
  const [event, register, state, latest, presence, changes, count] = await Promise.all([
    tx.event.findUnique({ where: { id: eventId }, select: { settings: true, kind: true } }),
    tx.register.findFirst({
      where: { meetingId, eventId },
      select: { versionNumber: true, memberIds: true, erasedOnLeaveIds: true },
    }),
    stateOfMeeting(meetingId, tx),
    latestPublished(tx, eventId),
    presenceOf(eventId, tx),
    mandatesOf(eventId, tx),
    tx.headCount.findFirst({ where: { meetingId }, select: { number: true, at: true }, orderBy: { number: "desc" } }),
  ])
  if (!event || !latest) return null
  const version = register?.versionNumber ?? latest.number
  const frozen = version === latest.number ? latest.snapshot : await publishedPlan(tx, eventId, version)
  const plan = frozen && (await withPastDetails(await withoutTakenOff(event, frozen, tx), eventId, meetingId, tx))
  const settings = eventSettings.parse(event.settings)
  const assembly = assemblyOf({ kind: event.kind, settings })
  const endedAt = closedAt(state)
  // Whoever counted when the meeting was closed stays, also when the directory is given an earlier day afterwards.
  const settled = new Set(endedAt === null ? [] : register?.memberIds)
  const mandates = changes.filter(({ inDirectory, participationId }) => !inDirectory || !settled.has(participationId))
  const counts = count ? { counted: true, lastCount: { ...count, at: count.at.getTime() } } : { counted: false }
  const isByUnit = isSmallMeeting(event) && plan?.people.some((person) => person.forUnit || isPlaceholder(person))
  const erasedOnLeaveIds = register?.erasedOnLeaveIds ?? []
  return (
    plan &&
    buildRoll(meetingId, {
      plan,
      version,
      assembly,
      settings,
      presence,
      erasedOnLeaveIds,
      isByUnit,
      mandates,
      now,
      endedAt,
      ...counts,
    })
  )
}

const digests = new Recent<string>(20_000)

/** What a device knows of the check-in code of a personal link. */
export const digestOfLink = (tokenHash: string): string =>
  digests.get(tokenHash) ?? digests.set(tokenHash, codeDigest(checkInCode(tokenHash)))

async function doorIndex(eventId: string, roll: Roll): Promise<DoorIndex> {
  const rows = await db().$queryRaw<
    { id: string; tail: string; card: string | null; hashes: (string | null)[]; revoked: boolean }[]
  >`
    SELECT place.id, right(person.phone, 4) AS tail, card.digest AS card, ARRAY[link."tokenHash", link."slipHash"] AS hashes,
      link."revokedAt" IS NOT NULL AS revoked
    FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
    LEFT JOIN "CheckInCard" card ON card."participationId" = place.id
    LEFT JOIN "PersonalLink" link ON link."participationId" = place.id
    WHERE place."eventId" = ${eventId} ORDER BY place.id, link.id`
  const tails = roll.people.map(() => "")
  const codes: Record<string, number> = {}
  const cards: Record<string, number> = {}
  const revoked: Record<string, number> = {}
  for (const { id, tail, card, hashes, revoked: ended } of rows) {
    const place = placesInRoll(roll).get(id)
    if (place === undefined) continue
    if (roll.people[place]?.expected || roll.people[place]?.mayCome) tails[place] = tail
    if (card) cards[card] = place
    const list = ended ? revoked : codes
    for (const hash of hashes) if (hash) list[digestOfLink(hash)] = place
  }
  return {
    searchKeys: roll.people.map(({ name }) => knownSearchKey(splitAnnotation(name).name)),
    tails,
    codes,
    cards,
    revoked,
  }
}

/** `stamp` changes only when the contents do, so readers fetch a roll no more often than they must. */
export type SharedRoll = {
  readonly roll: Roll
  readonly index: DoorIndex
  readonly stamp: string
  readonly state: MeetingState
}

async function readShared(input: MeetingInEvent, now: Date): Promise<SharedRoll | null> {
  const roll = await readRoll(input, now)
  if (!roll) return null
  const index = await doorIndex(input.eventId, roll)
  return {
    roll,
    index,
    state: await stateOfMeeting(input.meetingId),
    stamp: createHash("sha1")
      .update(JSON.stringify([roll, index]))
      .digest("base64url"),
  }
}

/** A column for a query with the event as `e`. It changes with whatever a roll is made of, because all that is audited. */
export const EVENT_STATE = Prisma.sql`concat(e."draftRevision", ' ',
  (SELECT id FROM "AuditEntry" WHERE "eventId" = e.id ORDER BY id DESC LIMIT 1))`

/** Milliseconds after which a roll is read again although nothing was written: mandates end by the clock. */
const FRESH = 60_000
/** All delegations of a large congress meet at once. */
const kept = new Recent<{ state: string; at: number; shared: Promise<SharedRoll | null> }>(48)

/** The roll for doors and boards, which ask every second. `state`: see EVENT_STATE. Callers check permissions. */
export function sharedRoll(input: MeetingInEvent, state: string, now: Date): Promise<SharedRoll | null> {
  const key = `${input.eventId} ${input.meetingId}`
  const known = kept.get(key)
  if (known?.state === state && Math.abs(now.getTime() - known.at) < FRESH) return known.shared
  const shared = readShared(input, now)
  kept.set(key, { state, at: now.getTime(), shared })
  shared.then((found) => found ?? kept.delete(key)).catch(() => kept.delete(key))
  return shared
}

/** The same for callers that have not read the event's state. */
export async function currentRoll(input: MeetingInEvent, now: Date): Promise<SharedRoll | null> {
  const [row] = await db().$queryRaw<
    { state: string }[]
  >`${PREPARED} SELECT ${EVENT_STATE} AS state FROM "Event" e WHERE e.id = ${input.eventId}`
  return row ? sharedRoll(input, row.state, now) : null
}
