// What happens to speakers, the right to vote, the bus driver and the visit during the week.

import { saveBusAction } from "@/app/(office)/events/[eventId]/buses/actions"
import { updateParticipantAction } from "@/app/(office)/events/[eventId]/people/actions"
import { updateMeetingAction } from "@/app/(office)/events/[eventId]/schedule/actions"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { addPeopleInput, stopInput } from "@/lib/logistics/visits/schema/inputs"
import { addVisitPeople, removeVisitPerson } from "@/lib/logistics/visits/store/people"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { press } from "../../late-change/walk/ways"
import { accepted } from "../../publishing/flow"
import * as cast from "./cast"
import { ahead, type Changed, change, publish, type Scene, timesOf } from "./changes"
import { stageOf, VISIT_DAY } from "./office"

const { STOP, ZONE } = cast
const [, CLOSING] = cast.PLENARIES

const loadVisit = async ({ organiser, ids }: Scene) => (await visitFor(organiser, ids.visit, clock.now())).visit

async function takeOffVisit(scene: Scene, name: string): Promise<void> {
  const { visitors, hosts } = await loadVisit(scene)
  const { id: participationId } = [...visitors, ...hosts].find((person) => person.name === name)
  accepted(await removeVisitPerson(scene.organiser, { eventId: scene.ids.visit, participationId }, clock.now()))
}

async function addHost({ organiser, ids, personIds }: Scene, name: string): Promise<void> {
  const input = addPeopleInput.parse({ eventId: ids.visit, side: "host", personIds: [personIds[name]] })
  accepted(await addVisitPeople(organiser, input, clock.now()))
}

/** Changes that can be changed back. */
export const ROLE_EDITS = {
  async "replace a speaker"(scene) {
    const { organiser, eventId, ids, truth } = scene
    const meetingId = ids[scene.pick(ahead(scene, [CLOSING]))]
    const silent = cast.SPEAKERS.find((name) => !truth.people[name][cast.stageKey(name)])
    return change(scene, "not speaking", silent, cast.SPEAKERS, async (left) => {
      const { revision, title, kind, roomId, startsAt, endsAt } = await db().meeting.findUniqueOrThrow({
        where: { id: meetingId },
      })
      const when = { day: dayOf(startsAt, ZONE), from: timeOf(startsAt, ZONE), to: timeOf(endsAt, ZONE) }
      const speakers = cast.SPEAKERS.filter((name) => name !== left)
      const form = { eventId, meetingId, revision, title, kind, roomId, ...when }
      await press(organiser, updateMeetingAction, { ...form, people: stageOf(ids, speakers) })
      await publish(scene)
    })
  },
  async "change the driver"(scene) {
    const { organiser, eventId, ids } = scene
    const busId = ids[cast.BUSES[0]]
    const loadBus = () => db().bus.findUniqueOrThrow({ where: { id: busId } })
    const drivers = ahead(scene, [CLOSING]).length > 0 ? cast.DRIVERS : []
    return change(scene, "driver", (await loadBus()).driverName, drivers, async (driverName) => {
      const { revision, name, stop, seats } = await loadBus()
      await press(organiser, saveBusAction, { eventId, busId, revision, name, stop, seats, driverName })
    })
  },
  "move the visit's stop"(scene) {
    const { time: from, place } = scene.truth.common[STOP]
    const choices = timesOf(STOP).flatMap((time) => cast.STOP_PLACES.map((other) => ({ from: time, place: other })))
    return change(scene, STOP, { from, place }, choices, async (slot) => {
      const [{ id: stopId, revision, attendees }] = (await loadVisit(scene)).stops
      const stop = { stopId, revision, title: STOP, day: VISIT_DAY, to: "11:59", ...slot }
      const form = { ...stop, eventId: scene.ids.visit, attendeeIds: attendees.map(({ id }) => id) }
      accepted(await saveStop(scene.organiser, stopInput.parse(form), clock.now()))
    })
  },
} satisfies Record<string, (scene: Scene) => Promise<Changed>>

export const ROLE_CHANGES = {
  ...ROLE_EDITS,
  /** It is not changed back, because a host who is put back is invited again (docs/reference/known-limits.md). */
  "replace the host"(scene) {
    const host = cast.HOSTS.find((name) => scene.truth.people[name][STOP])
    return change(scene, "host", host, cast.HOSTS, async (name) => {
      await takeOffVisit(scene, host)
      await addHost(scene, name)
    })
  },
  async "remove the guest"(scene) {
    await takeOffVisit(scene, scene.pick(scene.truth.people[cast.GUEST][STOP] ? [cast.GUEST] : []))
    return { what: cast.GUEST }
  },
  /** An observer becomes a deputy again. Without one, a deputy becomes an observer. */
  async "change the right to vote"(scene) {
    const { organiser, eventId, ids, truth } = scene
    const observer = cast.DEMOTABLE.find((name) => !truth.people[name][cast.VOTE])
    const name = observer ?? scene.pick(cast.DEMOTABLE)
    const category = observer ? "DEPUTY" : "OBSERVER"
    await press(organiser, updateParticipantAction, { eventId, id: ids[name], patch: { category } })
    await publish(scene)
    return { what: `${name}: ${category}` }
  },
} satisfies Record<string, (scene: Scene) => Promise<Changed>>
