import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { type Erased, withoutPerson } from "../rules/without-person"

const inEvents = Prisma.sql`"eventId" IN (SELECT id FROM events)`

/** Frozen values with entries of their own for a person. */
const FROZEN = [
  { table: "PlanVersion", column: "snapshot", of: inEvents },
  {
    table: "SeatingRelease",
    column: "snapshot",
    of: Prisma.sql`"planId" IN (SELECT id FROM "SeatingPlan" WHERE ${inEvents})`,
  },
  { table: "PrintRecord", column: "contents", of: inEvents },
  { table: "LateChange", column: "record", of: inEvents },
] as const

const ofNotices = Prisma.sql`"noticeId" IN (SELECT id FROM "Notice" WHERE ${inEvents})`
const ofPeople = Prisma.sql`"participationId" IN (SELECT id FROM "Participation" WHERE ${inEvents})`
const ofVersions = Prisma.sql`"versionId" IN (SELECT id FROM "PlanVersion" WHERE ${inEvents})`
const ofMeetings = Prisma.sql`"meetingId" IN (SELECT id FROM "Meeting" WHERE ${inEvents})`

/** Texts of the event in which somebody may have written the name; values of several texts are changed as one. */
const TEXTS = [
  { table: "Meeting", columns: ["title", "chairText", "scopeText", "note"], of: inEvents },
  { table: "AgendaItem", columns: ["title", "speaker"], of: ofMeetings },
  { table: "Notice", columns: ["title", "body"], of: inEvents },
  { table: "NoticeRecipient", columns: ["changes"], of: ofNotices },
  {
    table: "Presence",
    columns: ["reason", "substituteName", "decidedByName", "saidByName", "endorsedBy", "decisionNote"],
    of: ofPeople,
  },
  { table: "LateChange", columns: ["subjectName"], of: inEvents },
  { table: "Itinerary", columns: ["entries", "changes"], of: ofVersions },
  { table: "Task", columns: ["title", "standard", "result", "doneBy"], of: inEvents },
  { table: "RunSheet", columns: ["content"], of: ofMeetings },
  { table: "DutyShift", columns: ["note"], of: inEvents },
  { table: "ContingencyPlan", columns: ["trigger", "steps"], of: inEvents },
  {
    table: "ContingencyNote",
    columns: ["text", "authorName"],
    of: Prisma.sql`"planId" IN (SELECT id FROM "ContingencyPlan" WHERE ${inEvents})`,
  },
  { table: "Incident", columns: ["place"], of: inEvents },
  {
    table: "IncidentEntry",
    columns: ["who", "text", "authorName"],
    of: Prisma.sql`"incidentId" IN (SELECT id FROM "Incident" WHERE ${inEvents})`,
  },
  { table: "Letter", columns: ["content", "paper"], of: inEvents },
  { table: "UnitReply", columns: ["content", "authorName"], of: ofPeople },
  {
    table: "PhoneCall",
    columns: ["note"],
    of: Prisma.sql`"recipientId" IN (SELECT id FROM "NoticeRecipient" WHERE ${ofNotices})`,
  },
  { table: "Wording", columns: ["text"], of: inEvents },
  { table: "GateClosing", columns: ["reason"], of: ofMeetings },
  { table: "RegisterEntry", columns: ["note"], of: ofMeetings },
  { table: "Register", columns: ["title"], of: inEvents },
  { table: "MandateChange", columns: ["basis"], of: ofPeople },
  {
    table: "Vote",
    columns: ["title", "annulledFor"],
    of: Prisma.sql`"headCountId" IN (SELECT id FROM "HeadCount" WHERE ${inEvents})`,
  },
  { table: "Election", columns: ["title", "setup", "annulledFor"], of: inEvents },
  {
    table: "CountSheet",
    columns: ["figures"],
    of: Prisma.sql`"electionId" IN (SELECT id FROM "Election" WHERE ${inEvents})`,
  },
  { table: "AbsenceDecision", columns: ["statement", "deciders"], of: Prisma.sql`true` },
  { table: "Waiver", columns: ["reason"], of: inEvents },
] as const

const JSON_COLUMNS = new Set(["changes", "entries", "setup", "figures", "content", "paper"])
const LIST_COLUMNS = new Set(["steps"])
const name = (text: string): Prisma.Sql => Prisma.raw(`"${text}"`)

/** Puts the pseudonym in the place of a person in everything the events keep beside the person's own rows. */
export async function eraseFromRecords(tx: Tx, eventIds: readonly string[], who: Erased): Promise<void> {
  const events = Prisma.sql`WITH events AS (SELECT unnest(${[...eventIds]}::text[]) AS id)`
  for (const { table, column, of } of FROZEN) {
    const marks = [...who.ids, ...(who.shared ? [] : [inJson(who.name)])]
    const rows = await tx.$queryRaw<{ id: string; value: unknown }[]>`
      ${events} SELECT id, ${name(column)} AS value FROM ${name(table)} WHERE ${of}
        AND EXISTS (SELECT 1 FROM unnest(${marks}::text[]) AS mark WHERE position(mark IN ${name(column)}::text) > 0)`
    for (const { id, value } of rows) {
      const without = withoutPerson(value, who)
      if (without === value) continue
      await tx.$executeRaw`UPDATE ${name(table)} SET ${name(column)} = ${JSON.stringify(without)}::jsonb WHERE id = ${id}`
    }
  }
  if (who.shared) return
  for (const { table, columns, of } of TEXTS) {
    const all = Prisma.join(columns.map((column) => Prisma.sql`${name(column)}::text`))
    const changed = columns.map((column) =>
      JSON_COLUMNS.has(column)
        ? Prisma.sql`${name(column)} = replace(${name(column)}::text, ${inJson(who.name)}, ${inJson(who.pseudonym)})::jsonb`
        : LIST_COLUMNS.has(column)
          ? Prisma.sql`${name(column)} = ARRAY(SELECT replace(unnest(${name(column)}), ${who.name}, ${who.pseudonym}))`
          : Prisma.sql`${name(column)} = replace(${name(column)}, ${who.name}, ${who.pseudonym})`,
    )
    await tx.$executeRaw`
      ${events} UPDATE ${name(table)} SET ${Prisma.join(changed)} WHERE ${of} AND position(${who.name} IN concat_ws(' ', ${all})) > 0`
  }
}

/** A text as it stands inside of a JSON string. */
const inJson = (text: string): string => JSON.stringify(text).slice(1, -1)
