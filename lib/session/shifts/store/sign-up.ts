import type { z } from "zod"
import { writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { markKnown } from "@/lib/core/notices/store/known"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { taskWorkerIn } from "@/lib/session/tasks/store/worker"
import { loadRotaFacts } from "../queries/rota"
import { findConflict, hasHolder, isLive, mayGiveBack, openPlaces, shiftStamp } from "../rules/conflicts"
import type { confirmShiftsInput, holderInput, Rota, RotaShift, shiftInput } from "../schema"
import { writeHolders } from "./holders"
import { withdrawReminders } from "./remind"
import { changeRota, planRota, shiftRecord } from "./write"

type ShiftInput = z.output<typeof shiftInput>
type Done = Promise<Outcome<object>>
const NO_SUCH_SHIFT = refuse({ code: "no_such_shift" })

/** Tells helpers, once each, that they can choose shifts on their link. */
export async function offerOpenShifts({ tx, actor, event, now }: Writing, to: readonly string[]): Promise<void> {
  const words = (locale: Locale) => {
    const t = wordsFor(locale, "shifts")
    return { title: t("mail.offerTitle"), body: t("mail.offer"), lines: [] }
  }
  if (to.length > 0)
    await tellPeople(tx, event, { key: `shifts:offer:${event.id}`, to, words, madeBy: [actorId(actor)] }, now)
}

/** Runs what a helper does for themselves, with the event locked: of two who take the last place, the second finds it taken. */
const asHelper = (
  actor: Actor,
  eventId: string,
  now: Date,
  work: (writing: Writing, rota: Rota, ownId: string) => Done,
): Done =>
  inTransaction<Outcome<object>>(async (tx) => {
    const worker = await taskWorkerIn(tx, actor, eventId)
    if (!worker.ok) return worker
    const { event, id } = worker.value
    const writing = { tx, actor, event, now }
    return changeRota(writing, async (rota) => (rota.isSent && id ? work(writing, rota, id) : NO_SUCH_SHIFT))
  })

async function confirm(
  { tx, actor, event, now }: Writing,
  shifts: readonly RotaShift[],
  participationId: string,
): Done {
  const confirmed = await tx.shiftHolder.updateManyAndReturn({
    where: { participationId, shiftId: { in: shifts.map(({ id }) => id) }, confirmedAt: null },
    data: { confirmedAt: now },
  })
  const { personId } = await tx.participation.findUniqueOrThrow({ where: { id: participationId } })
  await markKnown(
    tx,
    shifts.map(({ id }) => ({ personId, part: "shifts", key: id })),
    now,
  )
  await withdrawReminders(tx, event.id, [participationId])
  const fresh = shifts.filter(({ id }) => confirmed.some(({ shiftId }) => shiftId === id))
  await writeAudits(
    tx,
    actor,
    fresh.map((shift) => ({ ...shiftRecord(event.id, "shift.confirm", shift), after: { ownerId: participationId } })),
  )
  return accept({})
}

/**
 * 收到, for one of the actor's shifts or for all. `seen` names the hours and places that their page showed, so that an old page confirms
 * nothing that has changed since. Refuses shift_changed.
 */
export const confirmShifts = (
  actor: Actor,
  { eventId, shiftId, seen }: z.output<typeof confirmShiftsInput>,
  now: Date,
): Done =>
  asHelper(actor, eventId, now, async (writing, { shifts }, ownId) => {
    const own = shifts.filter(
      (shift) => hasHolder(shift, ownId) && isLive(shift, toMinutes(now)) && shift.id === (shiftId ?? shift.id),
    )
    if (own.length === 0) return NO_SUCH_SHIFT
    return shiftStamp(own) === seen ? confirm(writing, own, ownId) : refuse({ code: "shift_changed" })
  })

/** The organiser records that somebody has confirmed by phone or in person. */
export const confirmFor = (
  actor: Actor,
  { eventId, shiftId, participationId }: z.output<typeof holderInput>,
  now: Date,
): Done =>
  planRota(actor, eventId, now, async (writing, { shifts }) => {
    const shift = shifts.find((other) => other.id === shiftId && hasHolder(other, participationId))
    return shift ? confirm(writing, [shift], participationId) : NO_SUCH_SHIFT
  })

/** A helper takes an open place. Refusals: sign_up_closed, shift_just_taken, shift_clashes. */
export const takeShift = (actor: Actor, { eventId, shiftId }: ShiftInput, now: Date): Done =>
  asHelper(actor, eventId, now, async (writing, { shifts, allowsSignUp }, ownId) => {
    const facts = await loadRotaFacts(writing.event, writing.tx, now)
    const shift = shifts.find(({ id }) => id === shiftId)
    if (!shift || !isLive(shift, toMinutes(now)) || !facts.helperIds.includes(ownId)) return NO_SUCH_SHIFT
    if (hasHolder(shift, ownId)) return accept({})
    if (!allowsSignUp) return refuse({ code: "sign_up_closed" })
    if (openPlaces(shift) === 0) return refuse({ code: "shift_just_taken" })
    if (findConflict({ ...facts, shifts }, ownId, shift)) return refuse({ code: "shift_clashes" })
    await writeHolders(writing, "shift.take", { add: [{ shift, participationId: ownId }] })
    return accept({})
  })

/** A helper gives a shift back. Refusals: sign_up_closed, shift_too_close. */
export const giveBackShift = (actor: Actor, { eventId, shiftId }: ShiftInput, now: Date): Done =>
  asHelper(actor, eventId, now, async (writing, { shifts, allowsSignUp }, ownId) => {
    const shift = shifts.find((other) => other.id === shiftId && hasHolder(other, ownId))
    if (!shift) return NO_SUCH_SHIFT
    if (!allowsSignUp) return refuse({ code: "sign_up_closed" })
    if (!mayGiveBack(shift, toMinutes(now))) return refuse({ code: "shift_too_close" })
    await writeHolders(writing, "shift.give_back", { remove: [{ shift, participationId: ownId }] })
    return accept({})
  })
