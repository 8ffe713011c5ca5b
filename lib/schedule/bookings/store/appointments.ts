import { writeAudit } from "@/lib/core/audit/store"
import { ABSENT } from "@/lib/core/holds/schema"
import { timeWords } from "@/lib/core/meetings/rules/summary"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep, unnoted } from "@/lib/core/undo-steps/store/keep-step"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { inTransaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { mayKeepCalendarOf } from "../queries/person-right"
import { spokenSlot } from "../rules/slot"
import type { AppointmentFields, BookingRefusal } from "../schema"
import { beginTimeAway, endTimeAway } from "./time-away"

type AppointmentRefusal = BookingRefusal | { readonly code: "no_such_venue" }

export const APPOINTMENT_STEPS: StepRules = { area: "bookings", namedBy: ["appointment"], only: ["Occupancy"] }

/**
 * Adds an appointment (另有安排) of a person, which counts in every event. It is never refused
 * because of a conflict; the checks report those. An absence is also leave from these events (time-away.ts).
 * Refusals: no_such_person (also when the actor may not edit this
 * person), no_such_venue, and those of the slot.
 */
export const createAppointment = (
  actor: Actor,
  input: AppointmentFields,
): Promise<Outcome<{ id: string }, AppointmentRefusal>> =>
  inTransaction(async (tx): Promise<Outcome<{ id: string }, AppointmentRefusal>> => {
    const person = await tx.person.findUnique({ where: { id: input.personId }, select: { name: true } })
    if (!person || !(await mayKeepCalendarOf(actor, input.personId, tx))) return refuse({ code: "no_such_person" })
    const { zone } = await officeSettingsOf(tx)
    const slot = spokenSlot(input, zone)
    if (!slot.ok) return slot
    if (input.venueId !== null && !(await tx.venue.findUnique({ where: { id: input.venueId } })))
      return refuse({ code: "no_such_venue" })
    await keepStep(tx, actor, APPOINTMENT_STEPS)
    const id = newId()
    const { from, to } = slot.value
    const { title, note, venueId, confidential, absent } = input
    const tentative = input.tentative && !absent
    await tx.occupancy.createMany({
      data: [
        {
          id,
          causeId: id,
          cause: "APPOINTMENT",
          subjectKind: "PERSON",
          subjectId: input.personId,
          role: absent ? ABSENT : "",
          exclusive: false,
          from: fromMinutes(from),
          to: fromMinutes(to),
          title,
          note,
          venueId,
          tentative,
          confidential,
          createdById: actorId(actor),
          createdByName: actor.name,
          createdAt: clock.now(),
        },
      ],
    })
    await writeAudit(tx, actor, {
      action: "appointment.create",
      subject: { kind: "appointment", id, title: person.name },
      after: { title: confidential ? "" : title, time: timeWords(from, to, zone), tentative, confidential, absent },
    })
    if (absent) {
      const away = { id, personId: input.personId, from: fromMinutes(from), to: fromMinutes(to) }
      await unnoted(tx, () => beginTimeAway({ tx, actor, now: clock.now() }, away, input))
    }
    return accept({ id })
  })

/** Deletes an appointment. Refuses no_such_hold, also when the actor may not edit this person. */
export const removeAppointment = (actor: Actor, input: { holdId: string }): Promise<Outcome<null, BookingRefusal>> =>
  inTransaction(async (tx): Promise<Outcome<null, BookingRefusal>> => {
    const found = await tx.occupancy.findFirst({ where: { id: input.holdId, cause: "APPOINTMENT" } })
    if (!found || !(await mayKeepCalendarOf(actor, found.subjectId, tx))) return refuse({ code: "no_such_hold" })
    const person = await tx.person.findUnique({ where: { id: found.subjectId }, select: { name: true } })
    await keepStep(tx, actor, APPOINTMENT_STEPS)
    const { count } = await tx.occupancy.deleteMany({ where: { id: found.id } })
    if (count === 0) return refuse({ code: "no_such_hold" })
    const { zone } = await officeSettingsOf(tx)
    await writeAudit(tx, actor, {
      action: "appointment.delete",
      subject: { kind: "appointment", id: found.id, title: person?.name ?? "" },
      before: {
        title: found.confidential ? "" : found.title,
        time: timeWords(toMinutes(found.from), toMinutes(found.to), zone),
      },
    })
    if (found.role === ABSENT)
      await unnoted(tx, () =>
        endTimeAway({ tx, actor, now: clock.now() }, { ...found, personId: found.subjectId }, found.createdAt),
      )
    return accept(null)
  })
