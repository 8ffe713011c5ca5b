import type { z } from "zod"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventsAllowing } from "@/lib/core/events/queries/access"
import type { Membership } from "@/lib/core/events/schema"
import { mayReadLeaveReasons, mayReadPresence } from "@/lib/core/presence/policy"
import { bookFor } from "@/lib/day/attendance/queries/book"
import type { Caller } from "@/lib/integration/tokens/schema"
import type { Actor } from "@/lib/kernel/actor"
import { dateOrNull } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { type attendanceRow, receiptFilter, receiptRow } from "../schema/attendance"
import { iso } from "../schema/common"
import { collection, readOne } from "./collection"
import { meetings, shownEvents } from "./meetings"

/** Tells of an event whether the token reads private fields, and its account may do this there. */
async function privatelyIn(
  { actor, token }: Caller,
  may: (actor: Actor, membership: Membership) => boolean,
): Promise<(eventId: string) => boolean> {
  if (!token.privateFields || may(actor, null)) return () => token.privateFields
  const allowed = new Set(await eventsAllowing(actor, may))
  return (eventId) => allowed.has(eventId)
}

export const receipts = collection({
  table: "Presence",
  path: "/receipts",
  area: "attendance",
  names: ["Receipt", "Receipts"],
  description: "What people have said about coming (回执): that they attend, ask for leave, or send a substitute.",
  row: receiptRow,
  filter: receiptFilter,
  may: mayReadPresence,
  read: async (caller, slice, filter) => {
    const rows = await db().presence.findMany({
      ...slice,
      where: { ...slice.where, participation: { ...filter, event: shownEvents(caller.actor) } },
      include: { participation: { select: { eventId: true, personId: true } } },
    })
    const readsReasons = await privatelyIn(caller, mayReadLeaveReasons)
    const readsPhones = await privatelyIn(caller, maySeePersonalData)
    return rows.map(({ participation, ...row }) => ({
      ...pick(row, ["id", "meetingId", "noticeId", "answer", "decision", "substituteName", "substitutePost"]),
      ...participation,
      decidedBy: row.decidedByName,
      decisionEnteredBy: row.enteredByName || null,
      selfApproved: row.selfApproved,
      from: iso(row.from),
      to: iso(row.to),
      saidAt: row.saidAt.toISOString(),
      endedAt: iso(row.endedAt),
      ...(readsReasons(participation.eventId) ? pick(row, ["reason", "decisionNote"]) : {}),
      ...(readsPhones(participation.eventId) ? pick(row, ["substitutePhone"]) : {}),
    }))
  },
})

/** The id of a person's place in an event. Callers check permissions. */
export const placeIn = async (eventId: string, personId: string): Promise<string | undefined> =>
  (
    await db().participation.findUnique({
      where: { eventId_personId: { eventId, personId }, tasksOnly: false },
      select: { id: true },
    })
  )?.id

/** Everybody who is expected at a meeting or has an entry. Refusals: no_such_record, not_allowed, meeting_not_published. */
export async function attendanceAt(
  caller: Caller,
  meetingId: string,
  now: Date,
): Promise<Outcome<z.output<typeof attendanceRow>[]>> {
  const meeting = await readOne(meetings, caller, meetingId)
  if (!meeting.ok) return meeting
  if (!mayReadPresence(caller.actor)) return refuse({ code: "not_allowed" })
  const { eventId } = meeting.value
  const book = await bookFor(caller.actor, { eventId, meetingId }, now)
  if (!book) return refuse({ code: "meeting_not_published" })
  // The list comes last, because the published version does not know of merges since.
  const places = [
    ...((await publishedPlan(db(), eventId, book.roll.version))?.people ?? []),
    ...(await db().participation.findMany({ where: { eventId }, select: { id: true, personId: true } })),
  ]
  const personIds = new Map(places.map(({ id, personId }) => [id, personId]))
  const rows = book.lines.map(({ person, moves, standing }) => ({
    personId: personIds.get(person.id) ?? person.id,
    ...pick(person, ["name", "unit", "expected"]),
    came: moves.arrived !== null,
    standing,
    arrivedAt: iso(dateOrNull(moves.arrived?.at ?? null)),
    leftAt: iso(dateOrNull(moves.left?.at ?? null)),
    checkIns: moves.steps.flatMap(({ entry: { nonce, kind, at }, meaning }) =>
      (kind === "IN" || kind === "OUT") && meaning !== "voided"
        ? { id: nonce, kind, at: new Date(at).toISOString() }
        : [],
    ),
  }))
  return accept(rows)
}
