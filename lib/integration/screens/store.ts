import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { LinkSource } from "@/lib/core/contracts/links"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { Screen } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { hashOfScreen } from "./queries/screens"
import { MOST_SCREENS, type saveScreenInput, type screenInput } from "./schema"

const audit = (tx: Tx, actor: Actor, action: string, { id, name }: Screen): Promise<void> =>
  writeAudit(tx, actor, { action, subject: { kind: "screen", id, title: name }, after: { _unlisted: true } })

/**
 * Adds a screen with its link, or corrects one, whose link stays. The same form again adds none.
 * Refusals: not_allowed, no_such_screen, no_such_room, no_such_venue, too_many_screens.
 */
export const saveScreen = (actor: Actor, { screenId, ...input }: z.output<typeof saveScreenInput>) =>
  inTransaction<Outcome<{ id: string }>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('screens'))`
    const roomId = input.roomId || null
    const venueId = (!roomId && input.venueId) || null
    if (roomId && (await tx.room.count({ where: { id: roomId } })) === 0) return refuse({ code: "no_such_room" })
    if (venueId && (await tx.venue.count({ where: { id: venueId } })) === 0) return refuse({ code: "no_such_venue" })
    const data = { name: input.name, roomId, venueId, withBookings: !roomId && input.withBookings }
    const same = await tx.screen.findFirst({ where: { ...data, id: screenId } })
    if (same) return accept({ id: same.id })
    if (screenId) {
      const [changed] = await tx.screen.updateManyAndReturn({ where: { id: screenId }, data })
      if (!changed) return refuse({ code: "no_such_screen" })
      await audit(tx, actor, "screen.update", changed)
      return accept({ id: screenId })
    }
    if ((await tx.screen.count()) >= MOST_SCREENS) return refuse({ code: "too_many_screens", most: MOST_SCREENS })
    const id = newId()
    await audit(
      tx,
      actor,
      "screen.create",
      await tx.screen.create({ data: { ...data, id, tokenHash: hashOfScreen(id) } }),
    )
    return accept({ id })
  })

/** Removes a screen, which ends its link. Refusals: not_allowed, no_such_screen. */
export const removeScreen = (actor: Actor, { screenId }: z.output<typeof screenInput>) =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const screen = await tx.screen.findUnique({ where: { id: screenId } })
    const { count } = await tx.screen.deleteMany({ where: { id: screenId } })
    if (!screen || count === 0) return refuse({ code: "no_such_screen" })
    await audit(tx, actor, "screen.delete", screen)
    return accept(null)
  })

/** A screen is its link: revoking it removes the screen, and a new address needs a new id. */
export const liveLinks: LinkSource = {
  async list(tx, { actor, ids }) {
    const screens = mayEditOffice(actor) ? await tx.screen.findMany({ where: { id: ids && { in: ids } } }) : []
    return screens.map(({ id, name }) => ({
      id,
      kind: "screen",
      holder: name,
      handOver: "byHand",
      href: "/admin/screens",
    }))
  },
  async end(tx, ids, { renew }) {
    if (!renew) return void (await tx.screen.deleteMany({ where: { id: { in: ids } } }))
    for (const before of ids) {
      const id = newId()
      await tx.screen.updateMany({ where: { id: before }, data: { id, tokenHash: hashOfScreen(id) } })
    }
  },
}
