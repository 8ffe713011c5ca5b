import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { seatTotal } from "../rules/hall-check"
import { storedHall } from "../rules/stored"
import type { HallDescription } from "../schema"
import { MAX_NAMED_LAYOUTS } from "../schema/named-layout"
import { sweepPictures } from "./floor-pictures"
import { openVenues, type VenuesRefusal } from "./open"

export type NamedLayoutRefusal =
  | VenuesRefusal
  | { readonly code: "no_such_layout" }
  | { readonly code: "layout_name_taken"; readonly name: string }
  | { readonly code: "too_many_layouts"; readonly most: number }

type Done = Outcome<null, NamedLayoutRefusal>

async function subjectOf(tx: Tx, roomId: string): Promise<{ kind: string; id: string; title: string }> {
  const room = await tx.room.findUniqueOrThrow({ where: { id: roomId }, include: { venue: true } })
  return { kind: "hall", id: roomId, title: `${room.venue.name} ${room.name}` }
}

/** Keeps a layout for a room, in place of the one with this name. Refusals: not_allowed, too_many_layouts. */
export async function writeNamedLayout(
  tx: Tx,
  actor: Actor,
  { roomId, name, description }: { roomId: string; name: string; description: HallDescription },
): Promise<Outcome<{ id: string; replaced: boolean }, NamedLayoutRefusal>> {
  const opened = await openVenues(tx, actor)
  if (!opened.ok) return opened
  const where = { roomId_name: { roomId, name } }
  const before = await tx.namedLayout.findUnique({ where })
  if (!before && (await tx.namedLayout.count({ where: { roomId } })) >= MAX_NAMED_LAYOUTS)
    return refuse({ code: "too_many_layouts", most: MAX_NAMED_LAYOUTS })
  const { id } = await tx.namedLayout.upsert({ where, create: { roomId, name, description }, update: { description } })
  await writeAudit(tx, actor, {
    action: before ? "layout.update" : "layout.create",
    subject: await subjectOf(tx, roomId),
    before: before && { name, seats: seatTotal(storedHall(before.description)) },
    after: { name, seats: seatTotal(description) },
  })
  return accept({ id, replaced: before !== null })
}

/** Refusals: not_allowed, no_such_layout, layout_name_taken. */
export const renameNamedLayout = (actor: Actor, { id, name }: { id: string; name: string }): Promise<Done> =>
  inTransaction(async (tx): Promise<Done> => {
    const opened = await openVenues(tx, actor)
    if (!opened.ok) return opened
    const layout = await tx.namedLayout.findUnique({ where: { id }, select: { roomId: true, name: true } })
    if (!layout) return refuse({ code: "no_such_layout" })
    if (layout.name === name) return accept(null)
    if (await tx.namedLayout.count({ where: { roomId: layout.roomId, name } }))
      return refuse({ code: "layout_name_taken", name })
    await tx.namedLayout.update({ where: { id }, data: { name } })
    const subject = await subjectOf(tx, layout.roomId)
    await writeAudit(tx, actor, { action: "layout.update", subject, before: { name: layout.name }, after: { name } })
    return accept(null)
  })

/** Sessions that started from the layout have their own copy, and keep it. Refusals: not_allowed, no_such_layout. */
export const deleteNamedLayout = (actor: Actor, { id }: { id: string }): Promise<Done> =>
  inTransaction(async (tx): Promise<Done> => {
    const opened = await openVenues(tx, actor)
    if (!opened.ok) return opened
    const layout = await tx.namedLayout.findUnique({ where: { id } })
    if (!layout) return refuse({ code: "no_such_layout" })
    await tx.namedLayout.delete({ where: { id } })
    await sweepPictures(tx, layout.roomId)
    await writeAudit(tx, actor, {
      action: "layout.delete",
      subject: await subjectOf(tx, layout.roomId),
      before: { name: layout.name, seats: seatTotal(storedHall(layout.description)) },
    })
    return accept(null)
  })
