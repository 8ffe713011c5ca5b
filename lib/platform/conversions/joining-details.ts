import type { Client } from "pg"
import { collectMovedDetails, type MovedDetails, withMovedDetails } from "@/lib/kernel/joining/upgrade"

/** The JSON columns that hold copies of a meeting's remarks. */
const COPIES = [
  ["PlanVersion", "snapshot"],
  ["Itinerary", "entries"],
  ["Itinerary", "changes"],
  ["NoticeRecipient", "changes"],
  ["Step", "data"],
] as const

/** The texts that wait to be sent or passed on. */
const WAITING = [
  ["OutboxMessage", "payload", `"sentAt" IS NULL`],
  ["HandMessage", "words", `"toldAt" IS NULL`],
] as const

/** Rewrites a column row by row, because the copies of a large event do not fit into memory together. */
async function rewrite(
  client: Client,
  [table, column, where = "true"]: readonly [string, string, string?],
  notes: readonly string[],
  change: (value: unknown) => unknown,
): Promise<void> {
  const { rows } = await client.query<{ ctid: string }>(
    `SELECT ctid FROM "${table}", LATERAL (SELECT "${column}"::text AS text OFFSET 0) stored
     WHERE ${where} AND EXISTS (SELECT FROM unnest($1::text[]) note WHERE strpos(stored.text, note) > 0)`,
    [notes.map(asJsonText)],
  )
  for (const { ctid } of rows) {
    const read = await client.query(`SELECT "${column}" AS value FROM "${table}" WHERE ctid = $1`, [ctid])
    const value = JSON.stringify(change(read.rows[0].value))
    await client.query(`UPDATE "${table}" SET "${column}" = $2 WHERE ctid = $1`, [ctid, value])
  }
}

const asJsonText = (text: string): string => JSON.stringify(text).slice(1, -1)

/** A message that has a meeting's link is for an invitee, and keeps the passcode. Any other loses it. */
function withoutStrayDetails(message: unknown, moved: MovedDetails, links: readonly string[]): unknown {
  const text = JSON.stringify(message)
  if (links.some((link) => text.includes(asJsonText(link)))) return message
  const strip = (value: string): string =>
    [...moved].reduce((left, [note, { rest }]) => left.split(note).join(rest), value)
  return JSON.parse(text, (_, value: unknown) => (typeof value === "string" ? strip(value) : value))
}

/** Moves meeting numbers, passcodes and dial-in numbers out of remarks, alike in the draft and in every copy, so that nothing differs. */
export async function moveJoiningDetails(client: Client): Promise<void> {
  const { rows: linked } = await client.query<{ note: string; joinUrl: string }>(
    `SELECT note, "joinUrl" FROM "Meeting" WHERE "joinUrl" <> '' AND note <> ''
     UNION SELECT meeting->>'note', meeting->>'joinUrl'
     FROM "PlanVersion", jsonb_path_query(snapshot, '$.meetings[*] ? (exists(@.joinUrl) && @.note != "")') meeting
     ORDER BY 1, 2`,
  )
  const moved: MovedDetails = new Map()
  collectMovedDetails(linked, moved)
  if (moved.size === 0) return
  // No webhook is to report this as an edit.
  await client.query("SET LOCAL huiwu.restoring = 'on'")
  for (const [note, { details, rest }] of moved) {
    const { joinNumber, joinPasscode, joinDialIn } = details
    await client.query(
      `UPDATE "Meeting" SET note = $2, "joinNumber" = $3, "joinPasscode" = $4, "joinDialIn" = $5 WHERE note = $1`,
      [note, rest, joinNumber, joinPasscode, joinDialIn],
    )
  }
  const notes = [...moved.keys()]
  const links = linked.map(({ joinUrl }) => joinUrl)
  for (const copy of COPIES) await rewrite(client, copy, notes, (value) => withMovedDetails(value, moved))
  for (const texts of WAITING) await rewrite(client, texts, notes, (value) => withoutStrayDetails(value, moved, links))
}
