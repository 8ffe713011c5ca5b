// What happens to the rota during the week, by the actions of its page and the form of a phone.

import {
  addHolderAction,
  deleteRotaShiftAction,
  markAwayAction,
  removeHolderAction,
  saveRotaShiftAction,
} from "@/app/(office)/events/[eventId]/shifts/actions"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { loadOwnRota } from "@/lib/session/shifts/queries/own"
import { rotaFor } from "@/lib/session/shifts/queries/page"
import { hasHolder, openPlaces, shiftStamp } from "@/lib/session/shifts/rules/conflicts"
import type { RotaShift } from "@/lib/session/shifts/schema"
import { turnStep } from "@/tests/support/row-steps"
import { fromPhone, press } from "../../late-change/walk/ways"
import { accepted } from "../../publishing/flow"
import { at } from "../../publishing/session"
import { DAYS, DEBATES, HELPERS, type Message, POST_PLACES, ZONE } from "./cast"
import { type Changed, change, isAhead, moveInDraft, NothingToDo, type Scene, timesOf } from "./changes"

const dayAt = (minute: number): string => dayOf(fromMinutes(minute), ZONE)
const timeAt = (minute: number): string => timeOf(fromMinutes(minute), ZONE)

/** The shifts to come as the organiser's page shows them, which is at the hours of the draft. */
async function loadShiftsAhead({ organiser, eventId }: Scene): Promise<RotaShift[]> {
  const { facts } = await rotaFor(organiser, eventId, clock.now())
  return facts.shifts.filter(({ from, cancelled }) => !cancelled && isAhead(fromMinutes(from)))
}

async function pickHolder(scene: Scene): Promise<{ shift: RotaShift; name: string; participationId: string }> {
  return scene.pick(
    (await loadShiftsAhead(scene)).flatMap((shift) =>
      HELPERS.map((name) => ({ shift, name, participationId: scene.ids[name] })).filter(({ participationId }) =>
        hasHolder(shift, participationId),
      ),
    ),
  )
}

/** Sends a shift's form with some fields changed. */
async function saveForm(scene: Scene, shiftId: string, fields: object): Promise<void> {
  const { from, to, meeting, ...shown } = (await loadShiftsAhead(scene)).find(({ id }) => id === shiftId)
  const hours = { from: `${dayAt(from)}T${timeAt(from)}`, to: `${dayAt(to)}T${timeAt(to)}` }
  const form = { ...shown, ...hours, eventId: scene.eventId, shiftId, meetingId: meeting?.id ?? null }
  await press(scene.organiser, saveRotaShiftAction, { ...form, ...fields })
}

const putOn = ({ organiser, eventId }: Scene, shiftId: string, personId: string): Promise<unknown> =>
  press(organiser, addHolderAction, { eventId, shiftId, personId })
const takeOff = ({ organiser, eventId }: Scene, shiftId: string, participationId: string): Promise<unknown> =>
  press(organiser, removeHolderAction, { eventId, shiftId, participationId })

/** Changes that can be changed back. */
export const ROTA_EDITS = {
  async "put on a post"(scene) {
    const { ids, truth, pick } = scene
    const shift = pick((await loadShiftsAhead(scene)).filter((other) => openPlaces(other) > 0))
    const name = pick(HELPERS.filter((helper) => !hasHolder(shift, ids[helper]) && !truth.onLeave.includes(helper)))
    await putOn(scene, shift.id, ids[name])
    return { what: `${shift.post}: ${name}`, back: () => takeOff(scene, shift.id, ids[name]) }
  },
  async "take off a post"(scene) {
    const { shift, name, participationId } = await pickHolder(scene)
    await takeOff(scene, shift.id, participationId)
    return { what: `${shift.post}: ${name}`, back: () => putOn(scene, shift.id, participationId) }
  },
  async "move a post"(scene) {
    const shift = scene.pick((await loadShiftsAhead(scene)).filter(({ meeting }) => !meeting))
    const was = { day: dayAt(shift.from), time: timeAt(shift.from), place: shift.place }
    const slots = [
      ...timesOf(shift.post).flatMap((time) => POST_PLACES.map((place) => ({ ...was, time, place }))),
      ...DAYS.map((day) => ({ ...was, day })),
    ].filter(({ day, time }) => isAhead(at(day, time)))
    return change(scene, shift.post, was, slots, ({ day, time, place }) =>
      saveForm(scene, shift.id, { from: `${day}T${time}`, to: `${day}T${timeAt(shift.to)}`, place }),
    )
  },
} satisfies Record<string, (scene: Scene) => Promise<Changed>>

export const ROTA_CHANGES = {
  ...ROTA_EDITS,
  "move the followed meeting in the draft": (scene) => moveInDraft(scene, DEBATES.slice(0, 1)),
  /** The form sends the draft's hours and room, of which nobody may hear. */
  async "widen the following post"(scene) {
    const { id, post, needed } = scene.pick((await loadShiftsAhead(scene)).filter(({ meeting }) => meeting))
    await saveForm(scene, id, { needed: needed + 1 })
    return { what: `${post}: ${needed + 1} people` }
  },
  async "delete a post"(scene) {
    const { id: shiftId, post } = scene.pick(await loadShiftsAhead(scene))
    await press(scene.organiser, deleteRotaShiftAction, { eventId: scene.eventId, shiftId })
    return { what: post }
  },
  async "a helper falls ill"(scene) {
    const { shift, name, participationId } = await pickHolder(scene)
    const hours = { from: `${dayAt(shift.from)}T00:00`, to: `${dayAt(shift.from)}T19:59` }
    await press(scene.organiser, markAwayAction, { eventId: scene.eventId, participationId, ...hours })
    return { what: `${name} on ${dayAt(shift.from)}` }
  },
  async "undo in the rota"({ organiser, eventId }) {
    const step = await db().step.findFirst({ where: { eventId, undoneAt: null }, orderBy: { id: "desc" } })
    if (step?.area !== "shifts") throw new NothingToDo()
    accepted(await turnStep(organiser, step))
    return { what: "the last change" }
  },
} satisfies Record<string, (scene: Scene) => Promise<Changed>>

/** Somebody confirms all their shifts on their phone. Returns what the page showed them. */
export async function confirmByPhone({ organiser, eventId, ids, pick, truth }: Scene): Promise<Message> {
  const hasUnconfirmed = (helper: string): boolean =>
    Object.values(truth.people[helper]).some(({ isConfirmed, from }) => isConfirmed === false && isAhead(from))
  const name = pick(HELPERS.filter(hasUnconfirmed))
  const participationId = ids[name]
  accepted(await linkTokensFor(organiser, eventId, [participationId]))
  const { shifts } = await loadOwnRota({ eventId, participationId }, clock.now())
  await fromPhone(participationId, "confirm-shifts", { seen: shiftStamp(shifts) })
  const lines = shifts.map(({ post, from, place }) => `${post}：${dayAt(from).slice(8)}日 ${timeAt(from)}，${place}`)
  return { way: "private", text: lines.join("\n"), readers: [name] }
}
