import { writeAudits } from "@/lib/core/audit/store"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { byId, rowAt } from "@/lib/kernel/tables/rows"
import { hindranceOf } from "../rules/fit"
import { fromTonight, nightsOf, sleepsOn } from "../rules/nights"
import { guestOfStay, isSameStays, PLACEMENT, type Placed, type Reach, staysAfter } from "../rules/past-nights"
import type { StayChanges } from "../rules/situation"
import { roomNamer } from "../rules/words"
import type { Sex } from "../schema"
import type { Placement, WayBack } from "../schema/inputs"
import type { LodgingWriting, OpenLodging } from "./open"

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

/** Every stay is written here, with an audit row for each person. `asked`: all the stays that these people are to have. */
async function replaceStays(
  { tx, actor, event, lodging, situation }: OpenLodging,
  asked: readonly (readonly [participationId: string, stays: readonly Placement[]])[],
  changedRooms: readonly string[] = [],
): Promise<Outcome<WayBack>> {
  const staysOf = (id: string): readonly Placement[] => situation.lodgers.get(id)?.stays ?? []
  const changes = new Map(asked.filter(([id, stays]) => !isSameStays(staysOf(id), stays)))
  const people = byId(lodging.participants)
  const rooms = byId(situation.rooms)
  const nameOf = roomNamer(lodging)
  const touched = new Set(changedRooms)
  const placed: Placed[] = []
  for (const [participationId, stays] of changes) {
    if (!people.has(participationId)) return refuse({ code: "no_such_person" })
    if (stays.some(({ roomId }) => !rooms.has(roomId))) return refuse({ code: "no_such_hotel_room" })
    for (const { roomId } of [...stays, ...staysOf(participationId)]) touched.add(roomId)
    placed.push(...stays.map((stay) => ({ ...stay, participationId })))
  }
  const staying = lodging.stays.filter(
    ({ participationId, roomId }) => touched.has(roomId) && !changes.has(participationId),
  )
  const inRoom = groupedBy<Placed, string>([...staying, ...placed], ({ roomId }) => roomId)
  for (const stay of placed) {
    // Giving nights up harms nobody, even in a room that another event has as well.
    const isWithin = staysOf(stay.participationId).some(
      (old) => old.roomId === stay.roomId && old.arrivesOn <= stay.arrivesOn && stay.leavesOn <= old.leavesOn,
    )
    const room = { ...rowAt(rooms, stay.roomId), ...(isWithin && { taken: [] }) }
    const why = hindranceOf(guestOfStay(stay), room, (inRoom.get(room.id) ?? []).map(guestOfStay))
    if (!why) continue
    const named = { name: rowAt(people, stay.participationId).name, room: nameOf(room.id) }
    return refuse({ code: "bed_refused", ...named, why: why.cause, night: "night" in why ? why.night : "" })
  }
  if (touched.size === 0) return accept([])
  await tx.stay.deleteMany({ where: { roomId: { in: [...touched] } } })
  await tx.stay.createMany({ data: [...inRoom.values()].flatMap(withBeds) })
  const shown = (place: Placement | undefined) =>
    place
      ? { room: nameOf(place.roomId), startsOn: place.arrivesOn, endsOn: place.leavesOn, pinned: place.pinned }
      : null
  await writeAudits(
    tx,
    actor,
    [...changes].map(([id, stays]) => ({
      eventId: event.id,
      action: stays.length > 0 ? "lodging.place" : "lodging.release",
      subject: { kind: "participation", id, title: rowAt(people, id).name },
      before: shown(staysOf(id).at(-1)),
      after: shown(stays.at(-1)),
    })),
  )
  return accept(
    [...changes].map(([participationId, stays]) => {
      const old = staysOf(participationId).map((stay) => pick(stay, PLACEMENT))
      return { participationId, was: stays.at(-1)?.roomId ?? null, to: old.at(-1) ?? null, earlier: old.slice(0, -1) }
    }),
  )
}

/** Places these people, and returns what takes it back. Refusals: no_such_person, no_such_hotel_room, stay_ends_first, bed_refused. */
export async function writeStays(open: OpenLodging, asked: StayChanges, reach?: Reach): Promise<Outcome<WayBack>> {
  const { lodgers, tonight } = open.situation
  if ([...asked.values()].some((to) => to && to.leavesOn <= to.arrivesOn)) return refuse({ code: "stay_ends_first" })
  return replaceStays(
    open,
    [...asked].map(([id, to]) => [id, staysAfter(lodgers.get(id)?.stays ?? [], to, tonight, reach)]),
  )
}

/** Writes the stays of rooms again whose name or beds have changed. */
export const rewriteStays = (open: OpenLodging, roomIds: readonly string[]): Promise<Outcome<WayBack>> =>
  replaceStays(open, [], roomIds)

/** Takes a change of stays back. Refuses changed_meanwhile when somebody is not where it put them, and as `writeStays`. */
export async function writeBack(open: OpenLodging, back: WayBack): Promise<Outcome<WayBack>> {
  const roomOf = (id: string): string | null => open.situation.lodgers.get(id)?.stay?.roomId ?? null
  if (back.some(({ participationId, was }) => roomOf(participationId) !== was))
    return refuse({ code: "changed_meanwhile" })
  const { lodgers, tonight } = open.situation
  return replaceStays(
    open,
    back.map(({ participationId, to, earlier }) => {
      if (!to) return [participationId, []]
      const stays = lodgers.get(participationId)?.stays ?? []
      // Nights that were given up and have passed since do not come back.
      const hasMissed = nightsOf(to).some((night) => night < tonight && !stays.some((stay) => sleepsOn(stay, night)))
      return [participationId, hasMissed ? staysAfter(stays, fromTonight(to, tonight), tonight) : [...earlier, to]]
    }),
  )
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
