import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import type { Upload } from "@/lib/platform/upload"
import { readLines } from "@/lib/platform/xlsx"
import { checkQuotedDate } from "@/lib/session/series/queries/quoted-date"
import { unitMembersOf } from "@/lib/session/unit-receipts/queries/units"
import { loadKnowledge } from "@/lib/workflows/placeholders/queries/knowledge"
import { loadParagraph, loadPlaces } from "@/lib/workflows/placeholders/queries/places"
import { readPasteAside } from "@/lib/workflows/placeholders/queries/read-text"
import type { ReplyRow } from "@/lib/workflows/placeholders/rules/paste/draft"
import { lookupIn } from "@/lib/workflows/placeholders/rules/paste/lookup"
import { splitLines, unusedWords } from "@/lib/workflows/placeholders/rules/paste/marks"
import type { PasteReading } from "@/lib/workflows/placeholders/rules/paste/read-paste"
import { withoutNotice } from "@/lib/workflows/placeholders/rules/paste/reply-form"
import { proposeForRow } from "@/lib/workflows/placeholders/rules/paste/typed-name"
import { type OfficeKnowledge, PASTE_LIMITS, type Proposal } from "@/lib/workflows/placeholders/schema/paste"
import type { PasteInput, TypedInput } from "../schema"
import { mayEnterReplies, type UnitTable, unitsIn } from "./table"

async function checkReader(
  actor: Actor,
  eventId: string,
): Promise<Outcome<NonNullable<Awaited<ReturnType<typeof eventFor>>>>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  return mayEnterReplies(actor, access) ? accept(access) : refuse({ code: "not_allowed" })
}

async function loadSituation(
  actor: Actor,
  eventId: string,
  text: string,
  now: Date,
): Promise<Outcome<{ rows: ReplyRow[]; known: OfficeKnowledge }>> {
  const access = await checkReader(actor, eventId)
  if (!access.ok) return access
  const places = await loadPlaces(actor, access.value, now)
  const ids = places.map(({ id }) => id)
  const recipients = await db().noticeRecipient.findMany({
    where: { participationId: { in: ids } },
    select: { participationId: true },
  })
  const members = await unitMembersOf(
    eventId,
    db(),
    recipients.map(({ participationId }) => participationId),
  )
  const silent = new Set(members.filter(({ standing }) => standing === "unanswered").map(({ id }) => id))
  return accept({
    rows: places.map((row) => ({ ...row, isSilent: silent.has(row.id) })),
    known: await loadKnowledge(db(), actor, text, unitsIn(places)),
  })
}

/** What a pasted text proposes for the table. Writes nothing. Refusals: no_such_event, not_allowed, paste_too_long. */
export async function readPastedPlaces(
  actor: Actor,
  { eventId, text, kind, rereads }: PasteInput,
  now: Date,
): Promise<Outcome<PasteReading>> {
  const isTooLong = text.length > PASTE_LIMITS.characters || splitLines(text.trimEnd()).length > PASTE_LIMITS.lines
  const situation = await loadSituation(actor, eventId, isTooLong ? "" : text, now)
  if (!situation.ok) return situation
  if (isTooLong) return refuse({ code: "paste_too_long", ...PASTE_LIMITS })
  const dated = await checkQuotedDate(db(), eventId, text)
  if (!dated.ok) return dated
  const lines = rereads ? [] : await db().pastedLine.findMany({ where: { eventId } })
  const { rows, known } = situation.value
  const reading = await readPasteAside(
    text.trimEnd(),
    { rows, dealtWith: new Set(lines.map(({ digest }) => digest)) },
    known,
    kind,
  )
  // What the meeting's own paragraph proposes cannot make the table differ from it.
  const own = reading.kind === "paragraph" ? await loadParagraph(db(), { id: eventId, kind: "meeting" }) : null
  return accept(own?.text === text.trim() && !own.differs ? { ...reading, isWhole: true } : reading)
}

/** The text of a reply form in Word or Excel, with tabs between its cells. Refusals: no_such_event, not_allowed, and as `readTables`. */
export async function readReplyForm(
  actor: Actor,
  eventId: string,
  file: Pick<Upload, "name" | "bytes">,
): Promise<Outcome<string>> {
  const access = await checkReader(actor, eventId)
  const lines = access.ok ? await readLines(file) : access
  return lines.ok ? accept(withoutNotice(lines.value).join("\n")) : lines
}

/** What the words for one row's name propose. Writes nothing. Refusals: no_such_event, not_allowed, no_such_person, given_name_unread. */
export async function readTypedName(
  actor: Actor,
  { eventId, id, text }: TypedInput,
  now: Date,
): Promise<Outcome<Omit<Proposal, "line">>> {
  const situation = await loadSituation(actor, eventId, text, now)
  if (!situation.ok) return situation
  const row = situation.value.rows.find((place) => place.id === id)
  if (!row) return refuse({ code: "no_such_person" })
  const proposal = proposeForRow(text, row, lookupIn(situation.value.known))
  return proposal ? accept(proposal) : refuse({ code: "given_name_unread" })
}

/** The stored paragraph as a paste, for as long as it has words that are offered or unused. */
export async function loadOpenParagraph(
  actor: Actor,
  { eventId, paragraph, may }: UnitTable,
  now: Date,
): Promise<{ text: string; reading: PasteReading } | null> {
  if (!paragraph || paragraph.differs || !may.invite) return null
  const { text } = paragraph
  const read = await readPastedPlaces(actor, { eventId, text, kind: "paragraph" }, now)
  return read.ok && read.value.proposals.length + unusedWords(read.value.lines).length > 0
    ? { text, reading: read.value }
    : null
}
