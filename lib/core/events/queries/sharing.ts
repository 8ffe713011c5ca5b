import { officeShares } from "@/lib/core/office/queries/settings"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { maySeeShared } from "../policy"
import { knownEvents, visibleEvents } from "./list"
import { runnersOf } from "./runners"

/** A filter for the small meetings whose titles stand on boards and doors. Only an office that shares can restrict one. */
export const postedMeetings = async (tx: Tx = db()): Promise<Prisma.EventWhereInput> =>
  (await officeShares(tx)) ? { kind: "meeting", shared: true } : { kind: "meeting" }

/** A filter for the events whose titles the actor reads on the office's boards without being a member. */
export const postedEvents = async (actor: Actor): Promise<Prisma.EventWhereInput> => ({
  OR: [await postedMeetings(), ...(maySeeShared(actor) ? [{ shared: true }] : [])],
})

/** Of events that the actor knows of, those that they cannot open, each with the names of the colleagues who run it. */
export async function runByOthers(actor: Actor, eventIds: readonly string[]): Promise<ReadonlyMap<string, string[]>> {
  if (eventIds.length === 0) return new Map()
  const id = { in: [...new Set(eventIds)] }
  const own = await db().event.findMany({ where: { id, ...visibleEvents(actor) }, select: { id: true } })
  const others = id.in.filter((eventId) => !own.some((event) => event.id === eventId))
  return runnersOf(others)
}

/** The title of an event on the office's calendar that the actor cannot open, and who runs it. Null for a restricted one. */
export async function loadWhomToAsk(
  actor: Actor,
  where: Prisma.EventWhereInput,
): Promise<{ title: string; names: string[] } | null> {
  const event = await db().event.findFirst({
    where: { AND: [where, knownEvents(actor)], kind: { in: ["event", "meeting"] } },
    select: { id: true, title: true },
  })
  const names = event && (await runByOthers(actor, [event.id])).get(event.id)
  return event && names ? { title: event.title, names } : null
}

/** Whether an event is restricted to its members. Null in an office that does not share, where all are. Callers check the right. */
export const isRestricted = async (eventId: string, tx: Tx = db()): Promise<boolean | null> =>
  (await officeShares(tx)) ? (await tx.event.count({ where: { id: eventId, shared: false } })) > 0 : null
