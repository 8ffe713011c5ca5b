import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { bodyOfEvent } from "@/lib/core/directory/queries/bodies"
import { placeCopyInTerm } from "@/lib/core/directory/store/term-sessions"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { isCopyShared } from "@/lib/core/events/store/create"
import { recountLeadTimes } from "@/lib/core/events/store/lead-times"
import { keepCheckers } from "@/lib/core/events/store/members"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { rewriteHolds } from "@/lib/core/meetings/store/holds"
import { openMeetings } from "@/lib/core/meetings/store/open"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { dropMissingPictures } from "@/lib/core/venues/store/floor-pictures"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { columnList } from "@/lib/kernel/tables/selection"
import type { Tx } from "@/lib/platform/db"
import { isRefusedData } from "@/lib/platform/db-errors"
import { newId } from "@/lib/platform/new-id"
import { AFTER_COPY } from "@/lib/workflows/nouns/answers/after-copy"
import { TABLES } from "@/lib/workflows/nouns/tables"
import { loadAllFindings } from "@/lib/workflows/readiness/queries/stream"
import { eventToCopy, plannedRows, rowsToCopy } from "../queries/parts"
import { readEventFile } from "../queries/unpack"
import { forNextTime } from "../rules/next-time"
import { rowsIn } from "../rules/read"
import { withNewIds } from "../rules/rewrite"
import { signedFromFile } from "../rules/signed"
import type { copyEventInput, EventFile, NextTime } from "../schema/file"
import { FILE_TABLES, type FileTables } from "../schema/tables"
import { finishUpgrade } from "./upgrade"

/**
 * What the installation has already, as its id by the file's: venues and rooms of the same name, and the same persons if the
 * actor can see them. Nothing of these is changed. A room with other seats than the file's is not the same; its name gets a number.
 */
async function matchExisting(tx: Tx, actor: Actor, tables: FileTables) {
  const known = new Map<string, string>()
  const renamed: string[] = []
  const venues = await tx.venue.findMany({
    where: { name: { in: tables.Venue.map(({ name }) => name) } },
    include: { rooms: { include: { hall: true } } },
  })
  for (const { id, name } of tables.Venue) for (const venue of venues) if (venue.name === name) known.set(id, venue.id)
  const Room = tables.Room.map((room) => {
    const there = venues.find(({ id }) => id === known.get(room.venueId))?.rooms ?? []
    const hall = tables.Hall.find(({ roomId }) => roomId === room.id)
    for (let number = 1; ; number++) {
      const name = number === 1 ? room.name : `${room.name} (${number})`
      const same = there.find((candidate) => candidate.name === name)
      if (same && hall && !isSame(same.hall?.description, hall.description)) continue
      if (same) known.set(room.id, same.id)
      if (same?.hall && hall) known.set(hall.id, same.hall.id)
      if (number > 1) renamed.push(name)
      return { ...room, name }
    }
  })
  const persons = await tx.person.findMany({
    where: { id: { in: tables.Person.map(({ id }) => id) }, AND: await joinablePersons(tx, actor) },
    select: { id: true, name: true },
  })
  const names = new Map(persons.map(({ id, name }) => [id, name]))
  for (const { id, name } of tables.Person) if (names.get(id) === name) known.set(id, id)
  // No file approves the use of a room that has a keeper here, or writes the past of somebody who is known here.
  const knownPlaces = new Set(tables.Participation.flatMap(({ id, personId }) => (known.has(personId) ? id : [])))
  const kept: Partial<FileTables> = {
    Register: tables.Register.map((row) => ({
      ...row,
      memberIds: row.memberIds.filter((id) => !knownPlaces.has(id)),
      erasedOnLeaveIds: row.erasedOnLeaveIds.filter((id) => !knownPlaces.has(id)),
    })),
    RoomConfirmation: tables.RoomConfirmation.filter(({ roomId }) => !known.has(roomId)),
    NamedLayout: tables.NamedLayout.filter(({ roomId }) => !known.has(roomId)),
    SeatHistory: tables.SeatHistory.filter(({ personId }) => !known.has(personId)),
    TravelTime: tables.TravelTime.filter(
      ({ fromVenueId, toVenueId }) => !known.has(fromVenueId) || !known.has(toVenueId),
    ),
  }
  return { known, renamed, tables: { ...tables, ...kept, Room } }
}

/** Refuses rows that the database does not take: the same seat twice, a character that no text can hold. */
async function insertTable(tx: Tx, table: string, rows: readonly object[]): Promise<Outcome<null>> {
  if (!rows[0]) return accept(null)
  const columns = columnList(Object.keys(rows[0]))
  try {
    await tx.$executeRawUnsafe(
      `INSERT INTO "${table}" (${columns}) SELECT ${columns} FROM json_populate_recordset(NULL::"${table}", $1::json)`,
      JSON.stringify(rows),
    )
    return accept(null)
  } catch (error) {
    if (!isRefusedData(error)) throw error
    return refuse({ code: "event_file_wrong", at: `tables.${table}` })
  }
}

/**
 * Completes next year's copy: deadlines, checkers and seats. `copied` and `stored` are its rows before and after they got new ids.
 * Returns the meetings whose seats were arranged anew.
 */
async function startAfresh(
  tx: Tx,
  actor: Actor,
  last: FileTables,
  copied: FileTables,
  stored: FileTables,
): Promise<Outcome<string[]>> {
  const [event] = stored.Event
  if (!event) return accept([])
  await recountLeadTimes(tx, event)
  await keepCheckers(tx, actor, last.Event[0]?.id ?? "", event.id)
  const wereAway = new Set(last.Presence.flatMap((row) => (row.answer === "ATTEND" ? [] : row.participationId)))
  const absent = stored.Participation.filter((_, at) => wereAway.has(copied.Participation[at]?.id ?? ""))
  const titles: string[] = []
  for (const afterCopy of Object.values(AFTER_COPY)) {
    const done = await afterCopy(tx, actor, event.id, new Set(absent.map(({ id }) => id)))
    if (!done.ok) return done
    titles.push(...done.value)
  }
  return accept(titles)
}

/** `renamed`: rooms that were added beside one of the same name with other seats. `reseated`: meetings that were seated anew. */
export type ImportedEvent = {
  eventId: string
  title: string
  startsOn: string
  people: number
  meetings: number
  tasks: number
  renamed: string[]
  reseated: string[]
}

/**
 * Makes a new event of a file, in one transaction. Nobody is sent anything. Rooms that are taken show as conflicts. Refusals:
 * not_allowed, event_file_wrong.
 */
export const importEvent = (actor: Actor, file: Pick<EventFile, "tables" | "lacksStates">, next: NextTime, now: Date) =>
  ledgerTransaction<ImportedEvent, Refusal>(async (tx) => {
    if (!mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
    const { startsOn, title } = next
    const planned = startsOn ? await plannedRows(tx, actor, file.tables) : null
    const taken = planned ? forNextTime(TABLES, planned.tables, next, now) : file.tables
    const { known, renamed, tables: matched } = await matchExisting(tx, actor, taken)
    const tables = withNewIds(matched, known, newId)
    const given = tables.Event[0] as FileTables["Event"][number]
    const event = {
      ...given,
      // No file becomes the container of the office's own duty and plans.
      kind: given.kind === "office" ? "event" : given.kind,
      ...(title && !startsOn ? { title, shortTitle: title.slice(0, 40) } : {}),
    }
    const existing = new Set<unknown>(known.values())
    const PersonalLink = tables.PersonalLink.map((link) => ({ ...link, tokenHash: link.id, revokedAt: now }))
    // A copy follows up nobody.
    const Notice = tables.Notice.map((notice) => ({ ...notice, chasedAt: notice.answerBy }))
    const first: FileTables = { ...tables, Event: [event], PersonalLink, Notice, Waiver: [], GateClosing: [] }
    for (const [table] of FILE_TABLES) {
      const written = await insertTable(
        tx,
        table,
        rowsIn(first, table).filter(({ id }) => !existing.has(id)),
      )
      if (!written.ok) return written
    }
    const newRoomIds = tables.Room.map(({ id }) => id).filter((id) => !existing.has(id))
    await dropMissingPictures(tx, event.id, newRoomIds)
    await finishUpgrade(tx, event.id, file)
    if (event.kind !== "visit" && (await isCopyShared(tx, file.tables.Event[0]?.id ?? "")))
      await tx.event.update({ where: { id: event.id }, data: { shared: true } })
    const source = planned?.source
    const body = source && (await bodyOfEvent(source.id, tx))
    const titled = body ? await placeCopyInTerm(tx, event.id, body) : accept(event.title)
    if (!titled.ok) return titled
    if (actor.kind === "user") await tx.eventMember.create({ data: { eventId: event.id, userId: actor.id } })
    const opened = await openMeetings(tx, actor, event.id)
    if (!opened.ok) return opened
    const holds = await rewriteHolds(tx, opened.value, new Set())
    if (!holds.ok) return holds
    const reseated = startsOn ? await startAfresh(tx, actor, file.tables, matched, tables) : accept([])
    if (!reseated.ok) return reseated
    const findings =
      tables.Waiver.length + tables.GateClosing.length > 0 ? await loadAllFindings(opened.value.event, tx) : []
    const signed = signedFromFile(tables, findings)
    for (const table of ["Waiver", "GateClosing"] as const) {
      const written = await insertTable(tx, table, signed[table])
      if (!written.ok) return written
    }
    const after = {
      title: titled.value,
      startsOn: event.startsOn,
      people: tables.Participation.length,
      meetings: tables.Meeting.length,
      tasks: tables.Task.length,
    }
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: source ? "event.copy" : "event.import",
      subject: { kind: "event", id: event.id, title: titled.value },
      after: { ...after, ...(source && { copiedFrom: source.title }) },
    })
    return accept({ ...after, eventId: event.id, renamed, reseated: reseated.value })
  })

/** Makes the next session from the plan of an event. Refusals: no_such_event, and those of `importEvent`. */
export async function copyEvent(
  actor: Actor,
  { eventId, ...next }: z.output<typeof copyEventInput>,
  now: Date,
): Promise<Outcome<ImportedEvent>> {
  const source = await eventToCopy(actor, eventId)
  return source.ok ? importEvent(actor, { tables: await rowsToCopy(eventId) }, { ...next, exactly: true }, now) : source
}

/** Reads and imports what a browser has sent. */
export async function uploadEvent(
  actor: Actor,
  bytes: Uint8Array,
  next: NextTime,
  now: Date,
): Promise<Outcome<ImportedEvent>> {
  if (!mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
  const file = readEventFile(bytes, "page")
  return file.ok ? importEvent(actor, file.value, next, now) : file
}
