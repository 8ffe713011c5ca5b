// What the office changes during the week, by the actions of its screens.

import { saveRunsAction, seatRidersAction } from "@/app/(office)/events/[eventId]/buses/actions"
import { saveShiftAction } from "@/app/(office)/events/[eventId]/duty/actions"
import { moveGuestsAction } from "@/app/(office)/events/[eventId]/lodging/actions"
import { saveSittingAction } from "@/app/(office)/events/[eventId]/meals/actions"
import { decideAction } from "@/app/(office)/events/[eventId]/notices/actions"
import { cancelMeetingAction, moveMeetingsAction } from "@/app/(office)/events/[eventId]/schedule/actions"
import { updateTaskAction } from "@/app/(office)/events/[eventId]/tasks/actions"
import { correctMeetingAction } from "@/app/(office)/meetings/actions"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { makeChangeOrReseat, undoAndReview } from "@/tests/support/late-change"
import { publishDraft, publishUrgent, unseatAbsent } from "../../late-change/walk/publishing"
import { fromPhone, press } from "../../late-change/walk/ways"
import { accepted } from "../../publishing/flow"
import { at } from "../../publishing/session"
import * as cast from "./cast"
import { bookCar, type Office, taskForm } from "./office"

/** Thrown by `pick` when there is nothing to pick. The step is then skipped. */
export class NothingToDo extends Error {}

export type Scene = Office & {
  readonly truth: cast.Truth
  /** Nobody asks for leave from a session that they have not heard of. */
  readonly isInvited: (name: string) => boolean
  readonly pick: <T>(choices: readonly T[]) => T
  /** `undoable`: the last late change, until the plan changes again or time passes. */
  readonly plan: { hasDraft: boolean; undoable: string[] }
}
/** `back`: enters the old value again. */
export type Changed = { readonly what: string; readonly back?: () => Promise<unknown> }
type Slot = { readonly day: string; readonly time: string; readonly room: string }

const { DAYS, STARTS, ZONE } = cast
const HOUR = 3_600_000

export const timesOf = (key: string): string[] =>
  [0, HOUR / 2].map((later) => timeOf(new Date(+at(DAYS[0], STARTS[key]) + later), ZONE))
export const isAhead = (start: Date | number | undefined): boolean => Number(start) > +clock.now() + HOUR
export const ahead = ({ truth }: Scene, keys: readonly string[]): string[] =>
  keys.filter((key) => isAhead(truth.common[key]?.from))
const holderOf = ({ truth }: Scene, key: string, among: readonly string[] = cast.UNLUCKY): string[] =>
  among.filter((name) => !truth.onLeave.includes(name) && isAhead(truth.people[name][key]?.from))
const wordsOf = (value: unknown): string => (typeof value === "object" ? Object.values(value).join(" ") : `${value}`)

/** Saves one of the choices that differ from what was. */
export async function change<T>(
  { pick }: Scene,
  subject: string,
  was: T,
  choices: readonly T[],
  save: (value: T) => Promise<unknown>,
): Promise<Changed> {
  const next = pick(choices.filter((choice) => wordsOf(choice) !== wordsOf(was)))
  await save(next)
  return { what: `${subject}: ${wordsOf(was)} → ${wordsOf(next)}`, back: () => save(was) }
}

export async function publish(scene: Scene): Promise<void> {
  if (await db().presence.count({ where: { decision: "APPROVED", endedAt: null } })) await unseatAbsent(scene)
  await publishDraft(scene)
  Object.assign(scene.plan, { hasDraft: false, undoable: [] })
}
const noteDraft = ({ plan }: Scene): void => void Object.assign(plan, { hasDraft: true, undoable: [] })

export async function atDesk(scene: Scene, happened: object): Promise<void> {
  const { organiser, eventId, plan } = scene
  if (plan.hasDraft) await publish(scene)
  const input = changeInput.parse({ eventId, happened })
  const { changeId } = accepted(await makeChangeOrReseat(organiser, input, clock.now()))
  await publishUrgent(scene)
  plan.undoable = [changeId]
}

/** Moves a meeting to another time, day or room, where it clashes with nothing. */
async function move(
  scene: Scene,
  titles: readonly string[],
  save: (meetingId: string, slot: Slot) => Promise<unknown>,
): Promise<Changed> {
  const meetings = await db().meeting.findMany({
    where: { cancelledAt: null },
    include: { room: true },
    orderBy: { startsAt: "asc" },
  })
  const { id, title, startsAt, room } = scene.pick(
    meetings.filter((meeting) => isAhead(meeting.startsAt) && ahead(scene, titles).includes(meeting.title)),
  )
  const was = { day: dayOf(startsAt, ZONE), time: timeOf(startsAt, ZONE), room: room.name }
  const isFree = (slot: Slot): boolean =>
    meetings.every(
      (other) => other.id === id || other.room.name !== slot.room || dayOf(other.startsAt, ZONE) !== slot.day,
    )
  const slots = [
    ...timesOf(title).map((time) => ({ ...was, time })),
    ...(title === cast.SMALL_MEETING ? ["2027-01-16", "2027-01-17"] : DAYS).map((day) => ({ ...was, day })),
    ...(was.room === cast.HALL ? [] : cast.ROOMS).map((name) => ({ ...was, room: name })),
  ].filter((slot) => isFree(slot) && isAhead(at(slot.day, slot.time)))
  return change(scene, title, was, slots, (slot) => save(id, slot))
}

async function drag(scene: Scene, meetingId: string, { day, time, room }: Slot): Promise<void> {
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  const from = toMinutes(at(day, time))
  const moves = [{ meetingId, revision, from, to: from + cast.MEETING_MINUTES, roomId: scene.ids[room] }]
  await press(scene.organiser, moveMeetingsAction, { eventId: scene.eventId, moves })
  noteDraft(scene)
}

export const moveInDraft = (scene: Scene, titles: readonly string[]): Promise<Changed> =>
  move(scene, titles, (id, slot) => drag(scene, id, slot))

const OF_SESSION = [...cast.PLENARIES, ...cast.DEBATES]
const [, CLOSING] = cast.PLENARIES
const staffAt = (key: string) => cast.STAFF.flatMap((name) => timesOf(key).map((time) => ({ name, time })))

/** Changes that can be changed back. */
export const EDITS = {
  "move at the desk": (scene) =>
    move(scene, OF_SESSION, (meetingId, { day, time, room }) =>
      atDesk(scene, { what: "time", meetingId, day, from: time, roomId: scene.ids[room] }),
    ),
  "move and publish": (scene) =>
    move(scene, OF_SESSION, (id, slot) => drag(scene, id, slot).then(() => publish(scene))),
  "move the small meeting": (scene) =>
    move(scene, [cast.SMALL_MEETING], async (meetingId, { day, time, room }) => {
      const small = await smallMeetingFor(scene.organiser, meetingId)
      const form = { ...(await formOfMeeting(scene.organiser, small)), meetingId, revision: small.meeting.revision }
      await press(scene.organiser, correctMeetingAction, { ...form, day, from: time, roomId: scene.ids[room] })
    }),
  async "change a bed"(scene) {
    const { organiser, eventId, ids, truth } = scene
    const name = scene.pick(holderOf(scene, "bed"))
    const others = await db().stay.findMany({ where: { participation: { person: { name: cast.NEWCOMER } } } })
    const taken = [
      ...Object.values(truth.people).map(({ bed }) => ids[bed?.place]),
      ...others.map(({ roomId }) => roomId),
    ]
    const free = cast.BEDROOMS.filter((room) => !taken.includes(ids[room]))
    let current = truth.people[name].bed.place
    return change(scene, name, current, free, async (room) => {
      const moves = [{ participationId: ids[name], was: ids[current], roomId: ids[room], pinned: false }]
      await press(organiser, moveGuestsAction, { eventId, moves })
      current = room
    })
  },
  "change a bus"(scene) {
    const { organiser, eventId, ids, truth } = scene
    const name = scene.pick(holderOf(scene, `bus to ${CLOSING}`))
    return change(scene, name, truth.people[name][`bus to ${CLOSING}`].place, cast.BUSES, (bus) =>
      press(organiser, seatRidersAction, { eventId, participationIds: [ids[name]], to: ids[bus] }),
    )
  },
  async "change a departure"(scene) {
    const { organiser, eventId, ids } = scene
    const title = scene.pick(ahead(scene, cast.PLENARIES))
    const run = await db().busRun.findFirstOrThrow({ where: { meetingId: ids[title] } })
    const runs = { eventId, meetingIds: [ids[title]], busIds: cast.BUSES.map((bus) => ids[bus]), ...cast.BUS_RUN }
    return change(scene, `minutes before ${title}`, run.before, [runs.before, runs.before + 30], (before) =>
      press(organiser, saveRunsAction, { ...runs, before }),
    )
  },
  "change a meal"(scene) {
    const { organiser, eventId, ids, truth } = scene
    const name = scene.pick(ahead(scene, cast.MEALS))
    const was = { from: truth.common[name].time, place: truth.common[name].place }
    const choices = timesOf(name).flatMap((from) => cast.CANTEENS.map((place) => ({ from, place })))
    return change(scene, name, was, choices, async (served) => {
      const { revision, categories, endsAt } = await db().sitting.findUniqueOrThrow({ where: { id: ids[name] } })
      const form = { eventId, sittingId: ids[name], revision, name, categories, ...served }
      await press(organiser, saveSittingAction, { ...form, day: dayOf(endsAt, ZONE), to: timeOf(endsAt, ZONE) })
    })
  },
  "change a shift"(scene) {
    const { organiser, eventId, ids, truth } = scene
    const key = scene.pick(cast.SHIFTS.filter((shift) => holderOf(scene, shift, cast.STAFF).length > 0))
    const [holder] = holderOf(scene, key, cast.STAFF)
    const was = { name: holder, time: truth.people[holder][key].time }
    return change(scene, key, was, staffAt(key), async ({ name, time }) => {
      const { revision, role, endsAt } = await db().dutyShift.findUniqueOrThrow({ where: { id: ids[key] } })
      const [from, to] = [time, timeOf(endsAt, ZONE)].map((end) => `${dayOf(endsAt, ZONE)}T${end}`)
      await press(organiser, saveShiftAction, {
        eventId,
        shiftId: ids[key],
        revision,
        role,
        from,
        to,
        holderId: ids[name],
      })
    })
  },
  "change the task"(scene) {
    const { organiser, eventId, ids, truth } = scene
    const owner = scene.pick(holderOf(scene, cast.TASK, cast.STAFF))
    const was = { name: owner, time: truth.people[owner][cast.TASK].time }
    return change(scene, cast.TASK, was, staffAt(cast.TASK), async ({ name, time }) => {
      const { id: taskId, revision } = await db().task.findFirstOrThrow({ where: { title: cast.TASK } })
      await press(organiser, updateTaskAction, { ...taskForm(eventId, ids[name], time), taskId, revision })
    })
  },
  "change the car ride"(scene) {
    const rider = scene.pick(holderOf(scene, "car"))
    const was = { name: rider, time: scene.truth.people[rider].car.time }
    const choices = cast.UNLUCKY.flatMap((name) => timesOf("car").map((time) => ({ name, time })))
    return change(scene, "car", was, choices, ({ name, time }) => bookCar(scene, name, time))
  },
} satisfies Record<string, (scene: Scene) => Promise<Changed>>

export const CHANGES = {
  ...EDITS,
  "move in the draft": (scene) => moveInDraft(scene, OF_SESSION),
  async "cancel in the draft"(scene) {
    const { organiser, eventId } = scene
    const where = { title: { in: ahead(scene, cast.DEBATES.slice(0, 1)) }, cancelledAt: null }
    const { id: meetingId, revision, title } = scene.pick(await db().meeting.findMany({ where }))
    await press(organiser, cancelMeetingAction, { eventId, meetingId, revision })
    noteDraft(scene)
    return { what: title }
  },
  async publish(scene) {
    if (!scene.plan.hasDraft || ahead(scene, OF_SESSION).length === 0) throw new NothingToDo()
    await publish(scene)
    return { what: "the draft" }
  },
  async "close a seat"(scene) {
    const key = `seat at ${CLOSING}`
    const name = scene.pick(scene.plan.hasDraft ? [] : holderOf(scene, key))
    const seat = `${scene.truth.people[name][key].place.replace("/", "排")}座`
    await atDesk(scene, { what: "seat", hallId: scene.ids.hall, seat })
    return { what: `${seat} of ${name}` }
  },
  async "leave at the desk"(scene) {
    const name = scene.pick(holderOf(scene, CLOSING))
    await atDesk(scene, { what: "leave", who: scene.ids[name], scope: "event", reason: "生病", approvedBy: "韩秋实" })
    return { what: name }
  },
  async "leave by phone"(scene) {
    const name = scene.pick(holderOf(scene, CLOSING).filter(scene.isInvited))
    const participationId = scene.ids[name]
    await fromPhone(participationId, "leave", { scope: "event", reason: "生病", version: "0" })
    const { id } = await db().presence.findFirstOrThrow({
      where: { participationId, decision: "PENDING", endedAt: null },
    })
    await press(scene.second, decideAction, { presenceId: id, decision: "APPROVED" })
    noteDraft(scene)
    return { what: name }
  },
  async undo(scene) {
    const changeId = scene.pick(scene.plan.undoable.splice(0))
    accepted(await undoAndReview(scene.organiser, { eventId: scene.eventId, changeId }, clock.now()))
    await publishUrgent(scene)
    return { what: "the last late change" }
  },
} satisfies Record<string, (scene: Scene) => Promise<Changed>>

/** Somebody withdraws their leave on their phone. Returns their name. */
export async function withdrawLeave(scene: Scene): Promise<string> {
  const name = scene.pick(ahead(scene, [CLOSING]).length > 0 ? scene.truth.onLeave.toSorted() : [])
  const where = { participationId: scene.ids[name], decision: "APPROVED", endedAt: null } as const
  const { id: presenceId } = await db().presence.findFirstOrThrow({ where })
  await fromPhone(scene.ids[name], "withdraw-leave", { presenceId })
  noteDraft(scene)
  return name
}
