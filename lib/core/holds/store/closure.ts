import { type Actor, actorId } from "@/lib/kernel/actor"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"

type Closed = Interval & { roomId: string; venueId: string; title: string; note?: string }

/** Writes the closure of a room (停用、维修) and returns its id. The room must be locked, and free in that period. */
export async function writeClosure(
  tx: Tx,
  actor: Actor,
  { roomId, venueId, from, to, title, note = "" }: Closed,
): Promise<string> {
  const id = newId()
  await tx.occupancy.create({
    data: {
      id,
      causeId: id,
      cause: "CLOSURE",
      subjectKind: "ROOM",
      subjectId: roomId,
      exclusive: true,
      title,
      note,
      from: fromMinutes(from),
      to: fromMinutes(to),
      venueId,
      createdById: actorId(actor),
      createdByName: actor.name,
    },
  })
  return id
}
