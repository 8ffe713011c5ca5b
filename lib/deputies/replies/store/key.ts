import type { z } from "zod"
import { personFor } from "@/lib/core/directory/queries/person"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { stepIn } from "@/lib/follow-up/follow-up/store/step"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { handlingsWhere } from "../queries/handlings"
import { closableBy } from "../queries/pages"
import type { keyInput } from "../schema/inputs"
import { auditHandling, beginWrite, onHandling } from "./open"
import { tellAbout } from "./tell"

/** Makes an item a key suggestion under a leader, who is told, or an ordinary one again. Refusals: no_such_person, key_leader_dead. */
export const setKeyLeader = (
  actor: Actor,
  { assignmentId, leaderIds: [leaderId] }: z.output<typeof keyInput>,
  now: Date,
) =>
  onHandling<null>(actor, "nobody", assignmentId, now, async (open) => {
    const { tx, handling } = open
    const { id: suggestionId, key } = handling.item
    if (leaderId === undefined ? key === null : key?.leaderId === leaderId) return accept(null)
    const leader = leaderId === undefined ? null : await personFor(actor, leaderId, tx)
    if (leaderId !== undefined && !leader) return refuse({ code: "no_such_person" })
    if (leader && (await tx.death.count({ where: { personId: leader.id } })) > 0)
      return refuse({ code: "key_leader_dead", name: leader.name })
    await tx.keySuggestion.deleteMany({ where: { suggestionId } })
    if (leader) {
      await tx.keySuggestion.create({ data: { suggestionId, leaderId } })
      await tellAbout(open, "key", { to: [{ personId: leader.id }] })
    }
    await auditHandling(open, "replies.key", {
      before: key && { name: key.name },
      after: leader && { name: leader.name },
    })
    return accept(null)
  })

/** Closes, as their supervisor, a year's follow-up items whose reply has been accepted. Refusals: not_allowed, and follow-up's. */
export const closeAccepted = (actor: Actor, { year }: { year: number }, now: Date) =>
  inTransaction<Outcome<number>>(async (tx) => {
    if (!(await atDesk(actor, tx))) return refuse({ code: "not_allowed" })
    await beginWrite(tx, actor, now)
    const ids = await closableBy(tx, actor, await handlingsWhere(tx, { suggestion: { intake: { year } } }))
    for (const id of ids) {
      const closed = await stepIn(tx, actor, id, { kind: "close" }, now)
      if (!closed.ok) return closed
    }
    return accept(ids.length)
  })
