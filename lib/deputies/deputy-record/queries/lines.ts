import { z } from "zod"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { attendanceOf } from "@/lib/day/absence-rules/queries/records"
import { recordTally } from "@/lib/day/absence-rules/rules/statistics"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { HANDED_IN, SIGNED } from "@/lib/deputies/suggestions/queries/filters"
import { speechesOf } from "@/lib/follow-up/minutes/queries/speeches"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayOf } from "@/lib/kernel/zoned"
import { SIDES } from "@/lib/logistics/visits/schema"
import { db, type Tx } from "@/lib/platform/db"
import { ENTRY_KINDS, ENTRY_STATES, type Entry, type RecordLine } from "../schema/record"

/** `from` and `until` are ISO days. Without a `reader` the deputy reads their own lines. */
type Asked = { personIds: string[]; from: string; until: string; now: Date; reader: Actor | null }
/** A line that arose in an event. */
type OfEvent = RecordLine & { eventId: string }

const entryChoices = z.object({ kind: z.enum(ENTRY_KINDS), state: z.enum(ENTRY_STATES) })

/** Entries by their days. Callers check permissions. */
export async function entriesWhere(where: Prisma.DeputyEntryWhereInput, tx: Tx = db()): Promise<Entry[]> {
  const rows = await tx.deputyEntry.findMany({
    where,
    omit: { decidedAt: true },
    orderBy: [{ day: "asc" }, { id: "asc" }],
  })
  return rows.map((row) => ({ ...row, ...entryChoices.parse(row) }))
}

/** From closed registers and from attendance that was entered. The reasons of leave stay with the events. */
async function attended({ personIds, from, until, now }: Asked): Promise<OfEvent[]> {
  const records = await attendanceOf(personIds, from, now, { eventId: "", mayRead: () => true, until })
  return records
    .filter(({ summary }) => !summary)
    .map((record) => {
      const { person: personId, date: day, meeting: title, standing, origin } = record
      const { came, leave } = recordTally([record])
      const eventId = origin?.eventId ?? ""
      return {
        key: `meeting:${fingerprint([eventId, day, title].join())}`,
        personId,
        figure: came ? "meeting" : leave ? "leave" : "absent",
        day,
        title,
        note: "",
        remark: standing === "late" || standing === "early" ? standing : undefined,
        isPublic: false,
        eventId,
        path: `/events/${eventId}/attendance`,
      }
    })
}

async function spoken({ personIds, from, until }: Asked): Promise<OfEvent[]> {
  return (await speechesOf(personIds, { from, until })).map(
    ({ personId, eventId, meetingId, day, occasion, subject }) => ({
      key: `speech:${fingerprint([eventId, meetingId, day, subject].join())}`,
      personId,
      figure: "speech",
      day,
      title: [occasion, subject].filter(Boolean).join(" · "),
      note: "",
      isPublic: false,
      eventId,
    }),
  )
}

/** Lines of events, without the meetings of the office's staff. A reader learns the title only of their own events and of the congress's bodies. */
async function ofEvents(asked: Asked): Promise<RecordLine[]> {
  const lines = (await Promise.all([attended(asked), spoken(asked)])).flat()
  const id = { in: [...new Set(lines.map(({ eventId }) => eventId))] }
  const events = await db().event.findMany({
    where: { id },
    select: { id: true, kind: true, title: true, body: { select: { kind: true } } },
  })
  const own = asked.reader
    ? await db().event.findMany({ where: { id, ...visibleEvents(asked.reader) }, select: { id: true } })
    : []
  const bodyKinds = new Map(events.map((event) => [event.id, event.body?.kind ?? "list"]))
  const sessions = new Map(events.filter(({ kind }) => kind === "event").map((event) => [event.id, event.title]))
  const ownIds = new Set(own.map((event) => event.id))
  return lines
    .filter(({ eventId }) => bodyKinds.get(eventId) !== "staff")
    .map(({ eventId, ...found }) => {
      // Every session has a 第一次全体会议. A speech names its session already.
      const session = found.figure === "speech" ? undefined : sessions.get(eventId)
      const line = session && session !== found.title ? { ...found, title: `${session} · ${found.title}` } : found
      if (ownIds.has(eventId)) return line
      return { ...line, path: undefined, title: asked.reader && bodyKinds.get(eventId) === "list" ? "" : line.title }
    })
}

/** Inspections of which a row of the programme with the deputy is over. */
async function inspected({ personIds, from, until, now }: Asked): Promise<RecordLine[]> {
  const places = await db().participation.findMany({
    where: {
      personId: { in: personIds },
      category: SIDES.deputy,
      event: { startsOn: { gte: from, lte: until }, visit: { kind: "inspection", cancelledAt: null } },
      visitStops: { some: { stop: { endsAt: { lte: now } } } },
    },
    select: { personId: true, event: { select: { id: true, startsOn: true, visit: { select: { purpose: true } } } } },
  })
  return places.map(({ personId, event }) => ({
    key: `inspection:${event.id}`,
    personId,
    figure: "inspection",
    day: event.startsOn,
    title: event.visit?.purpose ?? "",
    note: "",
    isPublic: true,
  }))
}

/** Motions and suggestions that stand with the deputy's signature. Each counts in the year of its intake. */
async function signed({ personIds, from, reader }: Asked): Promise<RecordLine[]> {
  const { zone } = await officeSettingsOf()
  const opensItems = reader !== null && (await atDesk(reader))
  const signers = await db().suggestionSigner.findMany({
    where: {
      personId: { in: personIds },
      ...SIGNED,
      suggestion: { ...HANDED_IN, intake: { year: Number(from.slice(0, 4)) } },
    },
    select: {
      personId: true,
      position: true,
      suggestion: { select: { id: true, kind: true, title: true, isOpen: true, handedInAt: true } },
    },
  })
  return signers.flatMap(({ personId, position, suggestion: item }): RecordLine[] => {
    if (!personId) return []
    const kind = item.kind === "motion" ? "motion" : "suggestion"
    const about = position === 0 ? ({ figure: kind } as const) : ({ figure: "cosigned", remark: kind } as const)
    const day = item.handedInAt ? dayOf(item.handedInAt, zone) : from
    const path = opensItems ? `/suggestions/items/${item.id}` : undefined
    return [
      { ...about, key: `item:${item.id}`, personId, day, title: item.title, note: "", isPublic: item.isOpen, path },
    ]
  })
}

async function entered({ personIds, from, until }: Asked): Promise<RecordLine[]> {
  const entries = await entriesWhere({
    personId: { in: personIds },
    state: "confirmed",
    day: { gte: from, lte: until },
  })
  return entries.map((entry) => {
    const { id, personId, kind, day, title, note, withheld } = entry
    return { key: `entry:${id}`, personId, figure: kind, day, title, note, isPublic: !withheld, entry }
  })
}

/** The lines of these deputies in one year, by person and day. Callers check permissions. */
export async function linesOfYear(
  personIds: string[],
  year: number,
  reader: Actor | null,
  now: Date,
): Promise<Map<string, RecordLine[]>> {
  const asked = { personIds, from: `${year}-01-01`, until: `${year}-12-31`, now, reader }
  const lines = (await Promise.all([ofEvents, inspected, signed, entered].map((source) => source(asked)))).flat()
  const omissions = await db().deputyOmission.findMany({ where: { personId: { in: personIds } } })
  const reasons = new Map(omissions.map(({ personId, lineKey, reason }) => [personId + lineKey, reason]))
  const marked = lines.map((line) => ({ ...line, struckFor: reasons.get(line.personId + line.key) }))
  return groupedBy(
    marked.sort((a, b) => a.day.localeCompare(b.day)),
    ({ personId }) => personId,
  )
}
