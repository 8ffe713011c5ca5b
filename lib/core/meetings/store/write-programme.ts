import type { Tx } from "@/lib/platform/db"
import { matchedRoomId } from "../rules/exchange/match-rooms"
import type { ProgrammeItem, ProgrammePlan, ProgrammeValues } from "../rules/exchange/plan-programme"
import { withMadeRooms } from "../rules/import/by-hand"
import { proposeFreeSeating, proposeOpensEvent } from "../rules/propose"
import { asDate, scopeRows } from "./write"

/** The main room and the others, with the ids of those that were just made. */
function roomColumns({ room, otherRooms }: ProgrammeValues, made: ReadonlyMap<string, string>) {
  const ids = [room, ...otherRooms].map(matchedRoomId).filter((id) => id !== null)
  const [roomId = null, ...otherRoomIds] = new Set(ids.map((id) => made.get(id) ?? id))
  return { roomId, otherRoomIds }
}

/** The columns an import writes. A meeting that changes its room loses the old room's layout. */
const columns = (values: ProgrammeValues, made: ReadonlyMap<string, string>, now: Date) => ({
  title: values.title,
  kind: values.kind,
  startsAt: asDate(values.from),
  endsAt: asDate(values.to),
  ...roomColumns(values, made),
  track: values.track,
  description: values.description,
  scopeText: values.scopeText,
  chairText: values.chairText,
  note: values.note,
  ...values.joining,
  cancelledAt: values.cancelled ? now : null,
})

/** Writes a planned import. `made`: ids of new rooms by key. New meetings are added at the end. */
export async function writeProgramme(
  tx: Tx,
  eventId: string,
  plan: ProgrammePlan,
  made: ReadonlyMap<string, string>,
  { newId, now }: { newId: () => string; now: Date },
): Promise<void> {
  const last = await tx.meeting.aggregate({ where: { eventId }, _max: { position: true } })
  const first = (last._max.position ?? -1) + 1
  const creating = plan.items.filter(({ action }) => action === "create").map((item) => ({ ...item, id: newId() }))
  await tx.meeting.createMany({
    data: creating.map(({ id, said, values, told }, index) => ({
      id,
      eventId,
      externalId: said.id,
      position: first + index,
      imported: withMadeRooms(told, made),
      freeSeating: proposeFreeSeating(values),
      opensEvent: proposeOpensEvent(values),
      ...columns(values, made, now),
    })),
  })
  const scopesOf = (id: string, { values }: ProgrammeItem) =>
    scopeRows(values.scopes).map((item) => ({ ...item, meetingId: id }))
  await tx.meetingScope.createMany({ data: creating.flatMap((item) => scopesOf(item.id, item)) })
  for (const item of plan.items) {
    const { action, meetingId, values, changes, told } = item
    if (action !== "update" || meetingId === null) continue
    await tx.meeting.update({
      where: { id: meetingId },
      data: { ...columns(values, made, now), imported: withMadeRooms(told, made), revision: { increment: 1 } },
    })
    if (!changes.some(({ field }) => field === "people" || field === "speaker")) continue
    await tx.meetingScope.deleteMany({ where: { meetingId } })
    await tx.meetingScope.createMany({ data: scopesOf(meetingId, item) })
  }
}
