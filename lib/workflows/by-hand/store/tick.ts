import type { z } from "zod"
import { type AuditRecord, writeAudit, writeAudits } from "@/lib/core/audit/store"
import { handMessages, IS_DERIVED } from "@/lib/core/notices/queries/by-hand"
import type { HandMessage } from "@/lib/core/notices/schema/by-hand"
import type { TextKind } from "@/lib/core/notices/schema/heard"
import { markCopied, markShownOnPaper, markTold } from "@/lib/core/notices/store/heard"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { confirmToldShifts } from "@/lib/session/shifts/store/told-by-hand"
import { waiveAccepting } from "@/lib/session/tasks/store/told-by-hand"
import { loadFirstNotices } from "../queries/lines"
import { loadShownMatter, matterFor } from "../queries/list"
import { scopeOf } from "../queries/scope"
import { groupTextOf, unitsOf } from "../queries/texts"
import { loadTicks } from "../queries/ticks"
import { peopleIn } from "../rules/lines"
import {
  finishedMessages,
  lastPress,
  messagesOf,
  reopenedBy,
  rowsByPerson,
  type ToldPart,
  toldBesideGroup,
  toldByCopy,
  toldByText,
  upToRound,
} from "../rules/settle"
import { staffText } from "../rules/staff-text"
import { groupInvitees, unitTexts } from "../rules/texts"
import type { callInput, copyInput, HandLine, Matter, SharedText, tickInput, untickInput } from "../schema"
import { recordHeardInGroup } from "./heard-in-group"

/** So many calls to one person are kept with a message. */
const CALLS = 20

/** Colleagues who work down the list take turns, so that the second of two finds the line gone. */
const withListLocked = <T>(work: (tx: Tx) => Promise<Outcome<T>>) =>
  inTransaction<Outcome<T>>(async (tx) => {
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('by-hand'))`
    return work(tx)
  })

const withMatter = <T>(actor: Actor, round: string, now: Date, work: (tx: Tx, matter: Matter) => Promise<Outcome<T>>) =>
  withListLocked<T>(async (tx) => {
    const matter = await matterFor(actor, round, now, tx)
    return matter ? work(tx, matter) : refuse({ code: "no_such_notice" })
  })

const withShownMatter = <T>(
  actor: Actor,
  round: string,
  now: Date,
  work: (tx: Tx, matter: Matter, shownRound: string) => Promise<Outcome<T>>,
) =>
  withListLocked<T>(async (tx) => {
    const shown = await loadShownMatter(tx, actor, round, now)
    return shown ? work(tx, shown.matter, shown.round) : refuse({ code: "no_such_notice" })
  })

const recordOf = (action: string, message: HandMessage, facts: Record<string, string> = {}): AuditRecord => ({
  eventId: message.eventId,
  action,
  subject: { kind: "participation", id: message.participationId, title: message.name },
  after: { title: message.words.title, ...facts },
})

const matterRecord = (action: string, { eventId, round, title }: Matter): AuditRecord => ({
  eventId,
  action,
  subject: { kind: "notice", id: round, title },
})

/** A receipt counts the person as informed exactly as long as the tick stands. */
const markCopies = (tx: Tx, keys: readonly string[], from: Date | null, to: Date | null): Promise<number> =>
  tx.$executeRaw`
    UPDATE "NoticeRecipient" r SET "readAt" = ${to} FROM "HandMessage" m
    WHERE m.key = ANY(${keys}) AND m.kind = 'notice' AND r."noticeId" = split_part(m.key, ':', 2)
      AND r."participationId" = m."participationId" AND r."readAt" IS NOT DISTINCT FROM ${from}::timestamptz`

type Choice = z.output<typeof tickInput>
type Chosen = { kind: TextKind; readers: readonly HandLine[]; shown: ToldPart[]; contact: string; group?: SharedText }

/** The text for a person, a unit or the group. `shown`: what it tells, unless it has changed since the page showed `round`. */
async function chosenIn(
  tx: Tx,
  matter: Matter,
  { round, participationId, unit, isBesideGroup, isForStaff }: Choice,
): Promise<Chosen> {
  const isShown = (line: HandLine): boolean => round === matter.round || round === line.round
  if (participationId) {
    const readers = matter.open.filter((line) => line.participationId === participationId)
    const group = isBesideGroup ? await groupTextOf(matter, tx) : null
    const lines = readers.filter(isShown)
    const shown = group
      ? lines.filter((line) => !group.covers.includes(line)).map((line) => toldBesideGroup(line, group.leftFor))
      : toldByText(lines)
    return { kind: "own", readers, shown, contact: "" }
  }
  if (unit) {
    const { covers = [], contact } = (await unitsOf(matter, tx)).find((own) => own.unit === unit) ?? {}
    return { kind: "unit", readers: covers, shown: toldByText(covers.filter(isShown)), contact: contact?.name || unit }
  }
  if (isForStaff) {
    const parts = staffText(matter, wordsFor(officeLocale(), "byHand"))?.parts ?? []
    return { kind: "staff", readers: matter.open, shown: parts.filter(({ line }) => isShown(line)), contact: "" }
  }
  const text = await groupTextOf(matter, tx)
  const shown = text ? toldByText(matter.open.filter(isShown), text.leftFor) : []
  return { kind: "group", readers: matter.open, shown, contact: "", group: text ?? undefined }
}

async function repeatForUnit(tx: Tx, actor: Actor, matter: Matter, unit: string, now: Date): Promise<Outcome<string>> {
  const open = await loadFirstNotices(tx, groupInvitees(matter).get(unit) ?? [], now)
  const [shared] = unitTexts({ ...matter, open }, wordsFor(officeLocale(), "byHand"))
  if (!shared) return refuse({ code: "line_gone" })
  await markShownOnPaper(
    tx,
    open.map(({ participationId }) => participationId),
    "slip",
    null,
    now,
  )
  await writeAudit(tx, actor, matterRecord("hand.copy", matter))
  return accept(shared.text)
}

async function copyForStaff(tx: Tx, actor: Actor, matter: Matter): Promise<Outcome<string>> {
  const staff = staffText(matter, wordsFor(officeLocale(), "byHand"))
  if (!staff) return refuse({ code: "line_gone" })
  await markCopied(tx, rowsByPerson(staff.parts), "staff")
  await writeAudit(tx, actor, matterRecord("hand.copy", matter))
  return accept(staff.text)
}

/** Those who cannot answer for themselves need not accept the tasks or confirm the shifts that they have been told. */
async function settleDuties(tx: Tx, parts: readonly ToldPart[], now: Date): Promise<void> {
  const rowsOf = (part: string) =>
    parts.flatMap(({ line, rows }) =>
      rows
        .filter((row) => row.part === part)
        .map(({ key }) => ({ key, line, untold: line.heard.filter((row) => !rows.includes(row)) })),
    )
  await waiveAccepting(
    tx,
    rowsOf("tasks").map(({ key, line }) => ({ id: key, ownerId: line.participationId })),
  )
  const places = rowsOf("shifts")
    .filter(({ key, untold }) => untold.every((row) => row.key !== key))
    .map(({ key, line }) => ({ shiftId: key, participationId: line.participationId }))
  await confirmToldShifts(tx, places, now)
}

/** The present text for a unit, the staff or the group, which from now on may have been heard. Refusals: no_such_notice, line_gone. */
export function copySharedText(
  actor: Actor,
  { round, unit, isSelection, isRepeat, isForStaff }: z.output<typeof copyInput>,
  now: Date,
) {
  if (unit && isRepeat)
    return withMatter<string>(actor, round, now, (tx, matter) => repeatForUnit(tx, actor, matter, unit, now))
  return withShownMatter<string>(actor, round, now, async (tx, matter, shownRound) => {
    if (isForStaff) return copyForStaff(tx, actor, matter)
    const shared = unit ? (await unitsOf(matter, tx)).find((own) => own.unit === unit) : await groupTextOf(matter, tx)
    if (!shared && !isSelection) return refuse({ code: "line_gone" })
    const present = toldByText(unit && shared ? shared.covers : matter.open, shared?.leftFor)
    const parts = isSelection ? upToRound(present, shownRound, messagesOf(matter)) : present
    // A small meeting shows its notice also where that is no text for a group.
    await markCopied(tx, rowsByPerson(parts), !shared ? "unsure" : unit ? "unit" : "group")
    await writeAudit(tx, actor, matterRecord("hand.copy", matter))
    return accept(shared?.text ?? "")
  })
}

/**
 * Records what these people have been told, by whom and how: what the copied text said, or else what the page showed. Returns the
 * number of people. Refusals: no_such_notice, line_gone.
 */
export const tickLines = (actor: Actor, input: z.output<typeof tickInput>, now: Date) =>
  withShownMatter<{ count: number }>(actor, input.round, now, async (tx, matter, round) => {
    const { how } = input
    const { kind, readers, shown, contact, group } = await chosenIn(tx, matter, { ...input, round })
    const copied = how === "direct" ? [] : toldByCopy(readers, kind)
    const parts = copied.length > 0 ? copied : shown
    if (group) await recordHeardInGroup(tx, readers, group, now)
    if (parts.length === 0) {
      // A stored message cannot be told in part, so its text for a group may settle nothing.
      const isPosted = group !== undefined && round === matter.round
      if (!isPosted) return refuse({ code: "line_gone" })
      await writeAudit(tx, actor, matterRecord("hand.group", matter))
      return accept({ count: 0 })
    }
    const via = input.via || contact
    await markTold(tx, rowsByPerson(parts), how, actor.name, now)
    await settleDuties(tx, parts, now)
    const keys = parts.flatMap(finishedMessages).map(({ key }) => key)
    const lineKeys = parts.map(({ line }) => line.key)
    await tx.$executeRaw`
      UPDATE "HandMessage" m SET "toldAt" = ${now}, via = ${via}, "toldBy" = ${actor.name},
        how = CASE WHEN ${IS_DERIVED} OR key = ANY(${lineKeys}) THEN ${how} ELSE 'joined' END
      WHERE key = ANY(${keys})`
    await markCopies(tx, keys, null, now)
    await writeAudits(
      tx,
      actor,
      parts.map(({ line }) => recordOf(`hand.${how}`, line, via ? { name: via } : {})),
    )
    return accept({ count: peopleIn(parts.map(({ line }) => line)) })
  })

/** Takes back the last press for a person or the group, also one that told only a part. Refusals: no_such_notice, line_gone, line_replaced. */
export const untickLines = (actor: Actor, { round, participationId }: z.output<typeof untickInput>, now: Date) =>
  withMatter<{ count: number }>(actor, round, now, async (tx, matter) => {
    // Beside somebody who still waits, the button is for what they were told in private.
    const isOpen = matter.open.some((line) => line.participationId === participationId)
    const all = (await loadTicks(matter, tx)).filter(({ how }) => !isOpen || how !== "group")
    const ticks = lastPress(all, participationId, round)
    const [press] = ticks
    if (!press) return refuse({ code: "line_gone" })
    const ticksOf = groupedBy(ticks, (tick) => tick.participationId)
    const which = Prisma.sql`m."participationId" = ANY(${[...ticksOf.keys()]}) AND ${await scopeOf(tx, actor)}`
    const messages = groupedBy(await handMessages(tx, which, now), (message) => message.participationId)
    const reopened = Array.from(ticksOf, ([id, own]) => reopenedBy(own, messages.get(id) ?? []))
    const undone = reopened.flatMap((own) => own.slice(-1))
    if (undone.length === 0) return refuse({ code: "line_replaced" })
    for (const [at, some] of groupedBy(reopened.flat(), ({ knownAt }) => Number(knownAt))) {
      const keys = some.map(({ key }) => key)
      await markCopies(tx, keys, new Date(at), null)
      await tx.$executeRaw`UPDATE "HandMessage" SET "toldAt" = NULL, how = NULL, via = '', "toldBy" = '' WHERE key = ANY(${keys})`
      await tx.$executeRaw`
        UPDATE "HeardFact" fact SET "toldAt" = NULL, how = NULL, "toldBy" = '' FROM "HandMessage" m
        WHERE m.key = ANY(${keys}) AND (fact."participationId", fact.round) = (m."participationId", m.round) AND fact."toldAt" = ${press.at}`
    }
    await writeAudits(
      tx,
      actor,
      undone.map((message) => recordOf("hand.undo", message)),
    )
    return accept({ count: undone.length })
  })

/** Shows colleagues that somebody is being called, or did not answer. Refusals: no_such_notice, line_gone. */
export const noteCall = (actor: Actor, { round, participationId, result }: z.output<typeof callInput>, now: Date) =>
  withMatter<null>(actor, round, now, async (tx, matter) => {
    const line = matter.open.find((open) => open.participationId === participationId)
    if (!line) return refuse({ code: "line_gone" })
    const earlier = line.calls.filter((call) => call.result === "noAnswer")
    const calls = [...earlier, { at: now.getTime(), by: actor.name, result }].slice(-CALLS)
    await tx.handMessage.update({ where: { key: line.key }, data: { calls } })
    await writeAudit(tx, actor, recordOf(result === "calling" ? "hand.call" : "hand.no_answer", line))
    return accept(null)
  })
