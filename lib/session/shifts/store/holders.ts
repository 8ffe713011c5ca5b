import type { z } from "zod"
import { writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { resolveOwner } from "@/lib/session/tasks/store/owners"
import { checkTaskPeople } from "@/lib/session/tasks/store/write"
import { loadRotaFacts } from "../queries/rota"
import { hasHolder, openPlaces } from "../rules/conflicts"
import { proposeFill } from "../rules/fill"
import type { addHolderInput, adoptFillInput, holderInput, Rota, RotaShift } from "../schema"
import { changeRota, planRota, type RotaChange, shiftRecord } from "./write"

export type Placement = { readonly shift: RotaShift; readonly participationId: string }
type Changed = Promise<Outcome<RotaChange<object>>>

const keyOf = ({ shift, participationId }: Placement): { shiftId: string; participationId: string } => ({
  shiftId: shift.id,
  participationId,
})

/** Takes people off shifts and puts others on, with audit rows. Call it inside `changeRota`. */
export async function writeHolders(
  { tx, actor, event }: Writing,
  action: string,
  { add = [], remove = [] }: { add?: readonly Placement[]; remove?: readonly Placement[] },
): Promise<void> {
  if (remove.length > 0) await tx.shiftHolder.deleteMany({ where: { OR: remove.map(keyOf) } })
  await tx.shiftHolder.createMany({ data: add.map(keyOf) })
  const record = ({ shift }: Placement) => shiftRecord(event.id, action, shift)
  await writeAudits(tx, actor, [
    ...remove.map((gone) => ({ ...record(gone), before: { ownerId: gone.participationId }, after: { ownerId: null } })),
    ...add.map((added) => ({ ...record(added), after: { ownerId: added.participationId } })),
  ])
}

/** The participation id for a person of a form. Refuses no_such_person. */
export async function resolveHelper({ tx, actor, event }: Writing, personId: string): Promise<Outcome<string>> {
  const id = await resolveOwner(tx, actor, event.id, personId)
  if (!id.ok) return id
  const known = await checkTaskPeople(tx, event.id, [id.value])
  return known.ok ? id : known
}

type Replacement = { readonly shiftId: string; readonly fromId: string | null; readonly toId: string | null }

/** `fromShiftId`: the shift that the newcomer leaves for this one. */
async function replace(
  writing: Writing,
  { shifts }: Rota,
  { shiftId, fromId, toId, fromShiftId }: Replacement & { readonly fromShiftId?: string | null },
): Promise<Outcome<object>> {
  const shift = shifts.find(({ id }) => id === shiftId)
  if (!shift || (fromId && !hasHolder(shift, fromId))) return refuse({ code: "no_such_shift" })
  const remove = fromId ? [{ shift, participationId: fromId }] : []
  if (!toId) {
    await writeHolders(writing, "shift.unassign", { remove })
    return accept({})
  }
  const newcomer = await resolveHelper(writing, toId)
  if (!newcomer.ok) return newcomer
  const participationId = newcomer.value
  if (hasHolder(shift, participationId)) return refuse({ code: "shift_has_person" })
  if (openPlaces(shift) + remove.length === 0) return refuse({ code: "shift_full", count: shift.needed })
  const left = shifts.find(({ id }) => id === fromShiftId)
  if (left && hasHolder(left, participationId)) remove.push({ shift: left, participationId })
  await writeHolders(writing, "shift.assign", { remove, add: [{ shift, participationId }] })
  return accept({})
}

/** Gives somebody's place to another, or leaves it open, and tells both. The event is locked, and callers check permissions. */
export const replaceHolderIn = (writing: Writing, replacement: Replacement): Changed =>
  changeRota(writing, (rota) => replace(writing, rota, replacement))

/** Puts somebody on a shift, even if they have a conflict: the rota shows it. Refusals: shift_full, shift_has_person, no_such_shift. */
export const addHolder = (
  actor: Actor,
  { eventId, personId, ...input }: z.output<typeof addHolderInput>,
  now: Date,
): Changed =>
  planRota(actor, eventId, now, (writing, rota) => replace(writing, rota, { ...input, fromId: null, toId: personId }))

export const removeHolder = (
  actor: Actor,
  { eventId, shiftId, participationId }: z.output<typeof holderInput>,
  now: Date,
): Changed =>
  planRota(actor, eventId, now, (writing, rota) =>
    replace(writing, rota, { shiftId, fromId: participationId, toId: null }),
  )

/** Adopts the proposal that was shown. Refuses changed_meanwhile if the rota now gives another. */
export const adoptFill = (actor: Actor, { eventId, seen }: z.output<typeof adoptFillInput>, now: Date): Changed =>
  planRota(actor, eventId, now, async (writing) => {
    const facts = await loadRotaFacts(writing.event, writing.tx, now)
    const proposal = proposeFill(facts, toMinutes(now))
    if (proposal.seen !== seen) return refuse({ code: "changed_meanwhile" })
    const shifts = new Map(facts.shifts.map((shift) => [shift.id, shift]))
    const add = proposal.added.flatMap(({ shiftId, participationId }) => {
      const shift = shifts.get(shiftId)
      return shift ? [{ shift, participationId }] : []
    })
    await writeHolders(writing, "shift.fill", { add })
    return accept({})
  })
