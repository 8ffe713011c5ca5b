import { eventFor } from "@/lib/core/events/queries/access"
import { awaitingHeads } from "@/lib/core/leave/queries/marks"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { maySendNotices } from "@/lib/core/notices/policy"
import { saidAbout } from "@/lib/core/notices/queries/receipts"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { isHead } from "@/lib/core/people/rules/heads"
import { barredAbsences } from "@/lib/core/presence/queries/bars"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor, DelegateActor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { LOCALES } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { messageOfData, plainValues } from "@/lib/kernel/sentence"
import { runAside } from "@/lib/platform/aside"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { importUpload } from "@/lib/platform/upload"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { readTables } from "@/lib/platform/xlsx"
import { unitMembers } from "../rules/members"
import { replyText } from "../rules/replies"
import { problemText, readReplies } from "../rules/sheet"
import type { ReplyLine, UnitMember } from "../schema"
/** The people of an event whom a unit can answer for, or `only` those. Callers check permissions. */
export async function unitMembersOf(eventId: string, tx: Tx = db(), only?: string[]): Promise<UnitMember[]> {
  const participation = { eventId, id: only && { in: only } }
  const [people, replies, answers, barred] = await Promise.all([
    participantsOf(eventId, tx, only),
    tx.unitReply.findMany({ where: { participation } }),
    tx.presence.findMany({
      where: { participation, ...WHOLE_EVENT, noticeId: null, endedAt: null },
      select: { id: true, participationId: true, answer: true, decision: true, substituteName: true },
    }),
    barredAbsences({ eventIds: [eventId] }, tx),
  ])
  return unitMembers(people, replies, answers).filter(({ presenceId }) => !barred.has(presenceId))
}

/** Whom an actor answers for: the office for everybody, a liaison for their units. Null for anybody else. */
export async function answerableBy(actor: Actor, eventId: string, tx: Tx = db()) {
  const access = await eventFor(actor.kind === "delegate" ? THE_PROGRAM : actor, eventId, tx)
  const own =
    actor.kind === "delegate"
      ? await tx.unitAgent.findMany({
          where: { eventId, participationId: actor.participationId, role: "liaison" },
          orderBy: { unit: "asc" },
        })
      : null
  if (!access || (own ? own.length === 0 : !maySendNotices(actor, access.membership))) return null
  const units = own?.map(({ unit }) => unit)
  const members = (await unitMembersOf(eventId, tx)).filter(
    (member) => !units || member.units.some((unit) => units.includes(unit)),
  )
  return { ...access, members, units: units ?? [] }
}

/** Who acts for which unit. Callers check permissions. */
export const unitAgentsOf = (eventId: string, tx: Tx = db()) => tx.unitAgent.findMany({ where: { eventId } })

/** SQL condition: the recipient `r` of notice `n` has not answered it, and has said nothing else about coming since it was sent. */
export const SILENT = Prisma.sql`NOT EXISTS (SELECT FROM "Presence" said WHERE said."participationId" = r."participationId"
  AND (said."saidAt" >= n."createdAt" AND n."asksAbout" <> 'NOTICE' OR ${saidAbout}))`

/** What a head of delegation, or whoever acts for them, has before them. `led`: the delegation of a head, with whom they could name. */
export async function headPageData({ eventId, participationId }: DelegateActor) {
  const event = (await eventFor(THE_PROGRAM, eventId))?.event
  if (!event?.settings.notices.headsFirst) return null
  const [waiting, people, agents] = await Promise.all([
    awaitingHeads(event),
    participantsOf(eventId),
    unitAgentsOf(eventId),
  ])
  const me = listedAs(people, participationId)
  const led = me &&
    isHead(me) && {
      unit: me.groupName,
      people: people.filter((person) => person !== me && person.groupId === me.groupId),
      actingId: agents.find(({ unit, role }) => unit === me.groupName && role === "approver")?.participationId ?? "",
    }
  return { event, led, requests: waiting.filter(({ approvers }) => approvers.includes(participationId)) }
}

const MOST_PROBLEMS = 20
export const MOST_RECEIPT_LINES = 500

/** What a filled receipt says, line by line, or what is wrong with it. Nothing is written. Refuses not_allowed, too_many_records, and as `readTables`. */
export async function previewReplies(actor: Actor, eventId: string, file: SpreadsheetFile, locale: Locale) {
  const found = await answerableBy(actor, eventId)
  if (!found) return refuse({ code: "not_allowed" })
  const tables = await readTables(file)
  if (!tables.ok) return tables
  const t = wordsFor(locale, "unitReceipts")
  const { lines, problems, blank, notes } = readReplies(
    tables.value,
    found.members,
    LOCALES.map((language) => wordsFor(language, "unitReceipts")),
  )
  if (lines.length > MOST_RECEIPT_LINES) return refuse({ code: "too_many_records", most: MOST_RECEIPT_LINES })
  const names = new Map(found.members.map(({ id, name }) => [id, name]))
  const assumed = notes.map(({ code, data = {} }) =>
    messageOfData(wordsFor(locale, "import"), `notes.${code}`, plainValues(data, locale)),
  )
  return accept({
    lines: problems.length > 0 ? [] : lines,
    title:
      problems.length > 0
        ? t("refusedFile", { count: problems.length })
        : t("readFile", { count: lines.length, blank }),
    said:
      problems.length > 0
        ? problems.slice(0, MOST_PROBLEMS).map((problem) => problemText(problem, t, locale))
        : [...assumed, ...lines.map((line) => `${names.get(line.participationId)} · ${replyText(line, t)}`)],
  })
}
export type RepliesPreview = { lines: ReplyLine[]; title: string; said: string[] }

const previewAside = runAside("lib/session/unit-receipts/queries/units", { previewReplies })

/** The same for a file from a browser, beside the web server. */
export const previewUpload = (
  actor: Actor,
  eventId: string,
  file: File,
  locale: Locale,
): Promise<Outcome<RepliesPreview>> =>
  importUpload(file, (sent): Promise<Outcome<RepliesPreview>> => previewAside(actor, eventId, sent, locale))
