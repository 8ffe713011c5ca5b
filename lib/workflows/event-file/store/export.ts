import type { z } from "zod"
import { recordHandOut } from "@/lib/core/audit/store"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { readEventRows } from "@/lib/core/events/queries/rows"
import type { EventHead } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { bulkOf } from "@/lib/kernel/json/read"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { writeZip } from "@/lib/platform/xlsx/zip-write"
import { TABLES } from "@/lib/workflows/nouns/tables"
import { loadAllFindings } from "@/lib/workflows/readiness/queries/stream"
import { withoutPersonalData } from "../rules/anonymous"
import { COMMAND_LIMITS } from "../rules/bulk"
import { signedInFile } from "../rules/signed"
import { type EventFile, type exportEventInput, FILE_VERSION, LARGEST_FILE_MB, PACKED_NAME } from "../schema/file"
import type { FileTables } from "../schema/tables"

/** The waivers and gate closings as a file names them. The members that they cover are stored, but are no columns of the file. */
async function signedOf(event: EventHead, read: FileTables) {
  const [findings, waivers, closings] = await Promise.all([
    loadAllFindings(event, db()),
    db().waiver.findMany({ where: { eventId: event.id } }),
    db().gateClosing.findMany({ where: { meeting: { eventId: event.id } } }),
  ])
  return signedInFile(read, findings, waivers, closings)
}

/** The contents of an event's file. Callers check permissions. */
export async function eventFileOf(event: EventHead, personalData: boolean, now: Date): Promise<EventFile> {
  const [read, office] = await Promise.all([readEventRows(TABLES, event.id), officeSettingsOf()])
  const whole = read.Waiver.length + read.GateClosing.length > 0 ? { ...read, ...(await signedOf(event, read)) } : read
  const tables = personalData ? whole : withoutPersonalData(TABLES, whole)
  return {
    format: "huiwu-event",
    version: FILE_VERSION,
    exportedAt: now.toISOString(),
    personalData,
    office: pick(office, ["ownDays", "severities"]),
    tables,
  }
}

/** An event as one file, recorded as handed out. Null unless the actor runs the event. */
export async function exportEvent(
  actor: Actor,
  eventId: string,
  { personalData, packed }: { personalData: boolean; packed: boolean },
  now: Date,
) {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const { title } = access.event
  const file = await eventFileOf(access.event, personalData, now)
  const json = JSON.stringify(file)
  const text = Buffer.from(json)
  const people = personalData ? file.tables.Participation.map(({ id }) => id) : []
  await recordHandOut(actor, {
    eventId,
    action: "event.export",
    subject: { kind: "event", id: eventId, title },
    people,
    content: file.tables,
    version: "draft",
  })
  return {
    title,
    readable: text.length <= LARGEST_FILE_MB * 2 ** 20 && bulkOf(json, COMMAND_LIMITS) === null,
    bytes: packed ? writeZip([{ name: PACKED_NAME, text }]) : text,
  }
}

/** The packed file for a browser. Refuses no_such_event, and too_large_to_read_back. */
export async function downloadEvent(
  actor: UserActor,
  { eventId, personal }: z.output<typeof exportEventInput>,
  { now }: { readonly now: Date },
): Promise<
  Outcome<
    { bytes: Buffer; fileName: string; contentType: string },
    { code: "no_such_event" } | { code: "too_large_to_read_back" }
  >
> {
  const made = await exportEvent(actor, eventId, { personalData: personal === "yes", packed: true }, now)
  if (!made) return refuse({ code: "no_such_event" })
  return made.readable
    ? accept({ bytes: made.bytes, fileName: `${made.title}.zip`, contentType: "application/zip" })
    : refuse({ code: "too_large_to_read_back" })
}
