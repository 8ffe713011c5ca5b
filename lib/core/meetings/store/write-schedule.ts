import { randomUUID } from "node:crypto"
import type { Tx } from "@/lib/platform/db"
import { withMadeRooms } from "../rules/import/by-hand"
import type { ScheduleWrites } from "../rules/import/judge"
import { proposeFreeSeating, proposeOpensEvent } from "../rules/propose"
import { roomIdsOf } from "../rules/rooms"
import { asDate, scopeRows } from "./write"

/** Writes the meetings of a schedule in the order of its rows. `newRooms`: the ids of the rooms that were just made, by their keys. */
export async function writeSchedule(
  tx: Tx,
  eventId: string,
  items: ScheduleWrites["items"],
  newRooms: ReadonlyMap<string, string>,
): Promise<void> {
  const existing = await tx.meeting.findMany({ where: { eventId }, select: { id: true, code: true, position: true } })
  const ids = new Map(existing.filter(({ code }) => code !== "").map(({ code, id }) => [code, id]))
  const positions = new Map(existing.map(({ id, position }) => [id, position]))
  const made = items.map((item) => ({ ...item, id: item.meetingId ?? randomUUID() }))
  for (const { entry, id } of made) if (entry.code !== "") ids.set(entry.code, id)
  const create = made.filter((item) => item.action === "create")
  const rows = made.map(({ entry, id, action, said, keeps }, position) => {
    const [roomId = null, ...otherRoomIds] = roomIdsOf(entry).map((key) => newRooms.get(key) ?? key)
    const imported = withMadeRooms(said, newRooms)
    const { code, title, kind, track, description, layout, scopeText, chairText, note, dress } = entry
    const when = { startsAt: asDate(entry.from), endsAt: asDate(entry.to) }
    return {
      id,
      eventId,
      code,
      title,
      kind,
      ...when,
      roomId,
      otherRoomIds,
      track,
      description,
      ...(action === "create" && { freeSeating: proposeFreeSeating(entry), opensEvent: proposeOpensEvent(entry) }),
      layout,
      scopeText,
      chairText,
      note,
      dress,
      ...entry.joining,
      position,
      imported,
      keptColumns: keeps.kept,
    }
  })
  await tx.meeting.createMany({ data: rows.filter((_, i) => made[i]?.action === "create") })
  for (const [position, { entry, id, action }] of made.entries()) {
    const parentId = entry.parentCode === "" ? null : (ids.get(entry.parentCode) ?? null)
    const row = rows[position]
    if (action === "create" && parentId !== null) await tx.meeting.update({ where: { id }, data: { parentId } })
    if (action === "update" && row) {
      await tx.meetingScope.deleteMany({ where: { meetingId: id } })
      const { id: _, eventId: __, ...data } = row
      await tx.meeting.update({
        where: { id },
        data: { ...data, parentId, revision: { increment: 1 }, scopes: { create: scopeRows(entry.scopes) } },
      })
    }
    if (action === "unchanged" && positions.get(id) !== position)
      await tx.meeting.update({ where: { id }, data: { position } })
  }
  await tx.meetingScope.createMany({
    data: create.flatMap(({ entry, id }) => scopeRows(entry.scopes).map((item) => ({ ...item, meetingId: id }))),
  })
  const relisted = made.filter(
    ({ action, changes }) => action === "create" || changes.some(({ field }) => field === "agenda"),
  )
  await tx.agendaItem.deleteMany({ where: { meetingId: { in: relisted.map(({ id }) => id) } } })
  await tx.agendaItem.createMany({
    data: relisted.flatMap(({ entry, id }) =>
      entry.agenda.map((item, position) => ({ ...item, meetingId: id, position })),
    ),
  })
  const same = made.filter(({ action }) => action === "unchanged")
  await tx.$executeRaw`
    UPDATE "Meeting" m SET imported = v.said::jsonb
    FROM unnest(${same.map(({ id }) => id)}::text[], ${same.map(({ said }) => JSON.stringify(said))}::text[]) AS v(id, said)
    WHERE m.id = v.id`
}
