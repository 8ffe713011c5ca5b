import { writeAudits } from "@/lib/core/audit/store"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { byId, rowAt } from "@/lib/kernel/tables/rows"
import { hindranceOf } from "../rules/fit"
import { isSamePlacement, PLACEMENT } from "../rules/propose"
import type { StayChanges } from "../rules/situation"
import { roomNamer } from "../rules/words"
import type { Sex } from "../schema"
import type { Guest } from "../schema/allocation"
import type { Placement, WayBack } from "../schema/inputs"
import type { LodgingWriting, OpenLodging } from "./open"

type Placed = Placement & { readonly participationId: string }

const guestOf = ({ participationId: id, sharesAs, arrivesOn, leavesOn }: Placed): Guest => ({
  id,
  arrivesOn,
  leavesOn,
  sex: sharesAs,
  single: sharesAs === null,
  stepFree: false,
  group: "",
})

/** Gives each stay of one room the first bed that is free when it begins. That needs no more beds than the fullest night. */
function withBeds(stays: readonly Placed[]): (Placed & { bed: number })[] {
  const freeOn: string[] = []
  return [...stays]
    .sort((a, b) => a.arrivesOn.localeCompare(b.arrivesOn))
    .map((stay) => {
      const free = freeOn.findIndex((day) => day <= stay.arrivesOn)
      const bed = free < 0 ? freeOn.length : free
      freeOn[bed] = stay.leavesOn
      return { ...pick(stay, PLACEMENT), participationId: stay.participationId, bed: bed + 1 }
    })
}

/**
 * Every stay is written here, with an audit row for each person. `changedRooms`: rooms whose name or beds have changed since their
 * stays were written. Returns what takes it back. Refusals: no_such_person, no_such_hotel_room, stay_ends_first, bed_refused.
 */
export async function writeStays(
  { tx, actor, event, lodging, situation }: OpenLodging,
  asked: StayChanges,
  changedRooms: readonly string[] = [],
): Promise<Outcome<WayBack>> {
  const stayOf = (id: string) => situation.lodgers.get(id)?.stay ?? null
  const changes = new Map([...asked].filter(([id, to]) => !isSamePlacement(stayOf(id), to)))
  const people = byId(lodging.participants)
  const rooms = byId(situation.rooms)
  const nameOf = roomNamer(lodging)
  const touched = new Set(changedRooms)
  const placed: Placed[] = []
  for (const [participationId, to] of changes) {
    if (!people.has(participationId)) return refuse({ code: "no_such_person" })
    if (to && !rooms.has(to.roomId)) return refuse({ code: "no_such_hotel_room" })
    if (to && to.leavesOn <= to.arrivesOn) return refuse({ code: "stay_ends_first" })
    for (const place of [to, stayOf(participationId)]) if (place) touched.add(place.roomId)
    if (to) placed.push({ ...to, participationId })
  }
  const staying = lodging.stays.filter(
    ({ participationId, roomId }) => touched.has(roomId) && !changes.has(participationId),
  )
  const inRoom = groupedBy<Placed, string>([...staying, ...placed], ({ roomId }) => roomId)
  for (const stay of placed) {
    const old = stayOf(stay.participationId)
    // Giving nights up harms nobody, even in a room that another event has as well.
    const isWithin = old?.roomId === stay.roomId && old.arrivesOn <= stay.arrivesOn && stay.leavesOn <= old.leavesOn
    const room = { ...rowAt(rooms, stay.roomId), ...(isWithin && { taken: [] }) }
    const why = hindranceOf(guestOf(stay), room, (inRoom.get(room.id) ?? []).map(guestOf))
    if (!why) continue
    const named = { name: rowAt(people, stay.participationId).name, room: nameOf(room.id) }
    return refuse({ code: "bed_refused", ...named, why: why.cause, night: "night" in why ? why.night : "" })
  }
  if (touched.size === 0) return accept([])
  await tx.stay.deleteMany({ where: { roomId: { in: [...touched] } } })
  await tx.stay.createMany({ data: [...inRoom.values()].flatMap(withBeds) })
  const shown = (place: Placement | null) =>
    place && { room: nameOf(place.roomId), startsOn: place.arrivesOn, endsOn: place.leavesOn, pinned: place.pinned }
  await writeAudits(
    tx,
    actor,
    [...changes].map(([id, to]) => ({
      eventId: event.id,
      action: to ? "lodging.place" : "lodging.release",
      subject: { kind: "participation", id, title: rowAt(people, id).name },
      before: shown(stayOf(id)),
      after: shown(to),
    })),
  )
  return accept(
    [...changes].map(([participationId, to]) => {
      const old = stayOf(participationId)
      return { participationId, was: to?.roomId ?? null, to: old && pick(old, PLACEMENT) }
    }),
  )
}

/** Takes a change of stays back. Refuses changed_meanwhile when somebody is not where it put them, and as `writeStays`. */
export async function writeBack(open: OpenLodging, back: WayBack): Promise<Outcome<WayBack>> {
  const roomOf = (id: string): string | null => open.situation.lodgers.get(id)?.stay?.roomId ?? null
  if (back.some(({ participationId, was }) => roomOf(participationId) !== was))
    return refuse({ code: "changed_meanwhile" })
  return writeStays(open, new Map(back.map(({ participationId, to }) => [participationId, to])))
}

/** Enters the sex of people of this event for whom none is known. A known one is never changed here. */
export async function writeSexes(
  { tx, actor, event }: LodgingWriting,
  sexes: readonly (readonly [participationId: string, sex: Sex])[],
): Promise<void> {
  if (sexes.length === 0) return
  const given = new Map(sexes)
  const places = await tx.participation.findMany({
    where: { id: { in: [...given.keys()] }, eventId: event.id, person: { sex: null } },
    select: { id: true, person: { select: { id: true, name: true } } },
  })
  for (const [sex, same] of groupedBy(places, ({ id }) => given.get(id)))
    await tx.person.updateMany({ where: { id: { in: same.map(({ person }) => person.id) } }, data: { sex } })
  await writeAudits(
    tx,
    actor,
    places.map(({ id, person }) => ({
      eventId: event.id,
      action: "people.update",
      subject: { kind: "participation", id, title: person.name },
      before: { sex: null },
      after: { sex: given.get(id) ?? null },
    })),
  )
}
