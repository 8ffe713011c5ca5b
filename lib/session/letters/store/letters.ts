import type { z } from "zod"
import { changedWording } from "@/lib/core/audit/rules/clashes"
import type { AuditRecord } from "@/lib/core/audit/store"
import { handOutRecord, writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { mayCheckVersion } from "@/lib/core/events/policy"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { inEventAs, lockForDay } from "@/lib/core/events/store/lock"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { maySendNotices } from "@/lib/core/notices/policy"
import { noticeRound } from "@/lib/core/notices/rules/mail-key"
import { audience } from "@/lib/core/notices/schema"
import type { SentNotice } from "@/lib/core/notices/store/create"
import { markShownOnPaper } from "@/lib/core/notices/store/heard"
import { writeNotice } from "@/lib/core/notices/store/send"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { actorId } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { dayOf, instantOfField } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { inTransaction } from "@/lib/platform/db"
import { acceptUpload, type Upload } from "@/lib/platform/upload"
import { unitAgentsOf } from "@/lib/session/unit-receipts/queries/units"
import { unitsOfPerson } from "@/lib/session/unit-receipts/rules/replies"
import { letterPageData, paperOfLetter, usualLetterhead } from "../queries"
import { loadChangesToTell } from "../queries/changes"
import {
  callsMeeting,
  draftedLetter,
  letterRecipients,
  listsPeople,
  refilledParts,
  scheduleMark,
  staleParts,
  takesPaperSignature,
  tellsOfChange,
} from "../rules/draft"
import { letterBody } from "../rules/paper"
import { withReplyForm } from "../rules/reply"
import type { LetterContent } from "../schema"
import {
  type draftLetterInput,
  type editLetterInput,
  letterContent,
  type letterInput,
  type signLetterInput,
} from "../schema"
import type { LetterPaper } from "../schema/paper"
import { checkPrintable, takeNumber } from "./signing"

export const MOST_LETTERS = 100
export const MOST_FILES = 6
export const LARGEST_FILE_MB = 8

type Input = z.output<typeof letterInput>
export const letterRecord = (
  eventId: string,
  action: string,
  { id, title }: { id: string; title: string },
): AuditRecord => ({
  eventId,
  action,
  subject: { kind: "letter", id, title },
})

/** A letter that has not been sent, as it was seen. Refusals: changed_meanwhile, letter_sent, and those of `lockForDay`. */
export async function openLetter(
  tx: Tx,
  actor: Actor,
  { eventId, letterId, revision, edit }: Input & { edit?: string },
  may = maySendNotices,
) {
  const access = await lockForDay(tx, actor, eventId, may)
  if (!access.ok) return access
  const { letters, ground } = await letterPageData(access.value.event, tx)
  const letter = letters.find(({ id }) => id === letterId)
  // Only a form can choose to overwrite: nobody signs or sends a text that they have not seen.
  const isStale =
    edit === "fields"
      ? await isOutdated(tx, { id: letterId }, letter?.revision, revision)
      : letter?.revision !== revision
  if (!letter || isStale) return refuse({ code: "changed_meanwhile" })
  return letter.noticeId ? refuse({ code: "letter_sent" }) : accept({ letter, letters, ground })
}

/** Writes a letter from the plan, or one of change from two published versions. Refusals: no_such_meeting, no_change_published, letter_too_long, too_many_records. */
export const draftLetter = (actor: Actor, { eventId, kind, meetingId, since }: z.output<typeof draftLetterInput>) =>
  inEventAs(actor, eventId, maySendNotices, async (tx, event) => {
    const pageData = await letterPageData(event, tx)
    if (meetingId && pageData.ground.plan.meetings.every(({ id }) => id !== meetingId))
      return refuse({ code: "no_such_meeting" })
    const changed = tellsOfChange(kind) ? await loadChangesToTell(tx, event, meetingId, since) : undefined
    if (kind === "change" && !changed?.changes) return refuse({ code: "no_change_published" })
    // Putting off or calling off a whole event concerns everybody, whatever the last version changed.
    const differences = kind === "change" || meetingId || isSmallMeeting(event) ? changed : undefined
    const body = await tx.body.findFirst({ where: { events: { some: { id: eventId } } }, select: { name: true } })
    const invited = await tx.eventBody.findMany({
      where: { eventId, category: null, body: { kind: { not: "list" } } },
      include: { body: true },
    })
    const bodyName = body?.name ?? (invited.length === 1 ? invited[0]?.body.name : undefined)
    const files = await tx.material.findMany({
      where: { eventId, downloadable: true, meeting: { id: meetingId ?? undefined, cancelledAt: null } },
      orderBy: { number: "asc" },
    })
    const drafted = draftedLetter(
      kind,
      meetingId,
      pageData.ground,
      bodyName,
      files.map(({ title }) => title),
    )
    return writeDraft(tx, actor, pageData, { ...drafted, ...differences })
  })

/** Adds a letter from the issuer of the last one, in the caller's transaction. Refusals: letter_too_long, too_many_records. */
export async function writeDraft(
  tx: Tx,
  actor: Actor,
  { ground, letters }: Awaited<ReturnType<typeof letterPageData>>,
  drafted: z.input<typeof letterContent>,
): Promise<Outcome<{ letterId: string }>> {
  if (letters.length >= MOST_LETTERS) return refuse({ code: "too_many_records", most: MOST_LETTERS })
  const eventId = ground.event.id
  const { issuer, series } = letters.at(-1) ?? (await usualLetterhead(tx, eventId))
  const { data: content } = letterContent.safeParse({ ...drafted, issuer, series })
  if (!content) return refuse({ code: "letter_too_long" })
  const { id } = await tx.letter.create({ data: { eventId, content, authorIds: [actorId(actor)] } })
  await writeAudit(tx, actor, letterRecord(eventId, "letter.create", { id, ...content }))
  return accept({ letterId: id })
}

async function acceptAnnex(actor: Actor, input: Input, file: File): Promise<Outcome<Upload>> {
  const open = await inTransaction<Outcome<unknown>>((tx) => openLetter(tx, actor, input))
  return open.ok ? acceptUpload(file, { limitMb: LARGEST_FILE_MB, kind: "document" }) : open
}

/** Changes a letter, which takes its signature away; its number stays. `refill` replaces the parts that the plan has changed. Refuses too_many_files, letter_too_long, and as `acceptUpload`. */
export async function editLetter(actor: Actor, input: z.output<typeof editLetterInput>): Promise<Outcome<null>> {
  const annex = input.edit === "attach" ? await acceptAnnex(actor, input, input.file) : null
  if (annex && !annex.ok) return annex
  const upload = annex && pick(annex.value, ["name", "bytes"])
  return inTransaction<Outcome<null>>(async (tx) => {
    const open = await openLetter(tx, actor, input)
    if (!open.ok) return open
    const { letter, ground } = open.value
    const { id } = letter
    if (upload && letter.files >= MOST_FILES) return refuse({ code: "too_many_files", most: MOST_FILES })
    if (upload) await tx.letterFile.create({ data: { ...upload, letterId: id }, select: { id: true } })
    if (input.edit === "detach") await tx.letterFile.deleteMany({ where: { id: input.fileId, letterId: id } })
    const refilled = input.edit === "refill" && refilledParts(letter, ground)
    const { data: edited } = letterContent.safeParse({
      ...letter,
      ...refilled,
      ...(input.edit === "fields" && input.fields),
    })
    if (!edited) return refuse({ code: "letter_too_long" })
    const content = withReplyForm(letter, edited)
    if (input.edit === "fields" && isSame(content, letterContent.parse(letter))) return accept(null)
    const data = {
      content,
      revision: letter.revision + 1,
      authorIds: [...new Set([...letter.authorIds, actorId(actor)])],
      signedBy: "",
      signedAt: null,
      paper: Prisma.DbNull,
    }
    await (input.edit === "remove" ? tx.letter.delete({ where: { id } }) : tx.letter.update({ where: { id }, data }))
    await writeAudit(tx, actor, {
      ...letterRecord(input.eventId, input.edit === "remove" ? "letter.delete" : "letter.update", letter),
      ...(input.edit === "fields"
        ? changedWording(letterContent.parse(letter), input.fields)
        : { before: { number: letter.number } }),
    })
    return accept(null)
  })
}

/** Refuses letter_lacks with the first thing that a letter cannot be signed without. */
export function checkComplete(letter: LetterContent, paper: LetterPaper): Outcome<null> {
  const needs = {
    ...pick(letter, ["issuer", "series", "addressees"]),
    reason: !tellsOfChange(letter.kind) || letter.reason,
    annex: paper.tables.every(({ rows }) => rows.length > 0),
  }
  const [what] = Object.entries(needs).find(([, given]) => !given) ?? []
  return what ? refuse({ code: "letter_lacks", what }) : accept(null)
}

/**
 * 签发, by somebody who wrote none of it: gives it the next number of its series and year, and freezes it. With
 * `onPaperBy`, its author records a signature on paper. Refusals: letter_own, letter_lacks, letter_stale, letter_number_used, letter_unprintable.
 */
export const signLetter = (actor: Actor, input: z.output<typeof signLetterInput>, now: Date) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const { onPaperBy } = input
    const open = await openLetter(tx, actor, input, (user, membership) =>
      onPaperBy ? maySendNotices(user, membership) : mayCheckVersion(user, membership, []),
    )
    if (!open.ok) return open
    const { letters, ground } = open.value
    const letter = { ...open.value.letter, series: open.value.letter.series || (input.series ?? "") }
    if (letter.signed) return refuse({ code: "changed_meanwhile" })
    if (onPaperBy ? !takesPaperSignature(ground) : letter.authorIds.includes(actorId(actor)))
      return refuse({ code: "letter_own" })
    if (staleParts(letter, ground).length > 0) return refuse({ code: "letter_stale" })
    const numbered = await takeNumber(tx, letter, input.serial, dayOf(now, ground.event.zone))
    if (!numbered.ok) return numbered
    const number = numbered.value
    const signature = { number, signedBy: onPaperBy ?? actor.name, signedAt: now }
    const paper = await paperOfLetter({ ...letter, ...signature }, ground, now, tx)
    const complete = checkComplete(letter, paper)
    if (!complete.ok) return complete
    const printable = checkPrintable(paper)
    if (!printable.ok) return printable
    const amends = callsMeeting(letter.kind) ? [] : letters.filter(({ sentAt }) => sentAt !== null)
    const hasSchedule = [letter, ...amends].some(({ annexes }) => annexes.includes("schedule"))
    const schedule = hasSchedule ? scheduleMark(ground, letter.meetingId) : undefined
    const content = letterContent.parse({ ...letter, schedule })
    await tx.letter.update({ where: { id: letter.id }, data: { ...signature, paper, content }, select: { id: true } })
    await writeAudit(tx, actor, {
      ...letterRecord(input.eventId, onPaperBy ? "letter.sign_on_paper" : "letter.sign", letter),
      after: { number, ...(onPaperBy && { name: onPaperBy }) },
    })
    return accept(null)
  })

/** Sends a signed letter to its people, with its PDF, in the caller's transaction, and tells their liaisons. Refusals: letter_unsigned, letter_stale, and as `writeNotice`. */
export async function writeLetterNotice(tx: Tx, actor: Actor, fields: Input, now: Date): Promise<Outcome<SentNotice>> {
  const open = await openLetter(tx, actor, fields)
  if (!open.ok) return open
  const { letter, ground } = open.value
  const { event, plan } = ground
  if (!letter.signed) return refuse({ code: "letter_unsigned" })
  if (staleParts(letter, ground).length > 0) return refuse({ code: "letter_stale" })
  const participationIds = letterRecipients(letter, ground)
  const answerBy = instantOfField(letter.answerBy, event.zone)
  const title = `${letter.title.replaceAll("\n", "")}（${letter.number}）`
  const body = [...letterBody(letter, event.zone).map(({ text }) => text), letter.contact].join("\n")
  const gist = letter.changes || letter.time + letter.place
  const input = {
    eventId: event.id,
    title,
    body,
    answerBy,
    wantsAnswer: answerBy !== null,
    meetingId: letter.meetingId,
    asksAbout: "EVENT" as const,
    audience: { ...audience.parse({}), participationIds },
  }
  const sent = await writeNotice(tx, actor, { ...input, gist, letterId: letter.id }, now)
  if (!sent.ok) return sent
  await tx.letter.update({ where: { id: letter.id }, data: { noticeId: sent.value.noticeId }, select: { id: true } })
  await markShownOnPaper(tx, participationIds, "general", null, now)
  if (listsPeople(letter)) {
    const handedOut = { eventId: event.id, subject: { kind: "letter", id: letter.id, title: letter.title } }
    await writeAudit(
      tx,
      actor,
      await handOutRecord({ ...handedOut, action: "document.print", people: participationIds, version: null }, tx),
    )
  }
  const units = new Set(participationIds.flatMap((id) => listedAs(plan.participants, id) ?? []).flatMap(unitsOfPerson))
  const to = (await unitAgentsOf(event.id, tx)).flatMap(({ unit, role, participationId }) =>
    role === "liaison" && units.has(unit) ? participationId : [],
  )
  await tellPeople(
    tx,
    event,
    {
      key: noticeRound(sent.value.noticeId),
      to,
      among: participationIds.length,
      words: () => ({ title, body, lines: [], short: { kind: "notice", gist } }),
    },
    now,
  )
  return sent
}

export const sendLetter = (actor: Actor, input: Input, now: Date) =>
  inTransaction((tx) => writeLetterNotice(tx, actor, input, now))
