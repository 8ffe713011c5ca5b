import type { z } from "zod"
import { type AuditRecord, writeAudit, writeAudits } from "@/lib/core/audit/store"
import { handMessages, IS_DERIVED } from "@/lib/core/notices/queries/by-hand"
import { HAND_WAYS, type HandMessage } from "@/lib/core/notices/schema/by-hand"
import type { TextKind } from "@/lib/core/notices/schema/heard"
import { markCopied, markTold } from "@/lib/core/notices/store/heard"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { matterFor } from "../queries/list"
import { groupTextOf, unitsOf } from "../queries/texts"
import { finishedMessages, rowsByPerson, type ToldPart, toldByCopy, toldByText } from "../rules/settle"
import type { callInput, copyInput, HandLine, Matter, tickInput, untickInput } from "../schema"

/** So many calls to one person are kept with a message. */
const CALLS = 20

/** Colleagues who work down the list take turns, so that the second of two finds the line gone. */
const withMatter = <T>(actor: Actor, round: string, now: Date, work: (tx: Tx, matter: Matter) => Promise<Outcome<T>>) =>
  inTransaction<Outcome<T>>(async (tx) => {
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('by-hand'))`
    const matter = await matterFor(actor, round, now, tx)
    return matter ? work(tx, matter) : refuse({ code: "no_such_notice" })
  })

const recordOf = (action: string, message: HandMessage, facts: Record<string, string> = {}): AuditRecord => ({
  eventId: message.eventId,
  action,
  subject: { kind: "participation", id: message.participationId, title: message.name },
  after: { title: message.words.title, ...facts },
})

/** A receipt counts the person as informed exactly as long as the tick stands. */
const markCopies = (tx: Tx, keys: readonly string[], from: Date | null, to: Date | null): Promise<number> =>
  tx.$executeRaw`
    UPDATE "NoticeRecipient" r SET "readAt" = ${to} FROM "HandMessage" m
    WHERE m.key = ANY(${keys}) AND m.kind = 'notice' AND r."noticeId" = split_part(m.key, ':', 2)
      AND r."participationId" = m."participationId" AND r."readAt" IS NOT DISTINCT FROM ${from}::timestamptz`

type Choice = { round: string; participationId?: string; unit?: string }
type Chosen = { kind: TextKind; readers: readonly HandLine[]; shown: ToldPart[]; contact: string }

/** The text for a person, a unit or the group. `shown`: what it tells, unless it has changed since the page showed `round`. */
async function chosenIn(tx: Tx, matter: Matter, { round, participationId, unit }: Choice): Promise<Chosen> {
  const isShown = (line: HandLine): boolean => round === matter.round || round === line.round
  if (participationId) {
    const readers = matter.open.filter((line) => line.participationId === participationId)
    return { kind: "own", readers, shown: toldByText(readers.filter(isShown)), contact: "" }
  }
  if (unit) {
    const { covers = [], contact } = (await unitsOf(matter, tx)).find((own) => own.unit === unit) ?? {}
    return { kind: "unit", readers: covers, shown: toldByText(covers.filter(isShown)), contact: contact?.name || unit }
  }
  const text = await groupTextOf(matter, tx)
  const shown = text ? toldByText(matter.open.filter(isShown), text.leftFor) : []
  return { kind: "group", readers: matter.open, shown, contact: "" }
}

/** The present text for a unit or the group, which from now on may have been heard. Refusals: no_such_notice, line_gone. */
export const copySharedText = (actor: Actor, { round, unit }: z.output<typeof copyInput>, now: Date) =>
  withMatter<string>(actor, round, now, async (tx, matter) => {
    const shared = unit ? (await unitsOf(matter, tx)).find((own) => own.unit === unit) : await groupTextOf(matter, tx)
    if (!shared) return refuse({ code: "line_gone" })
    await markCopied(
      tx,
      rowsByPerson(toldByText(unit ? shared.covers : matter.open, shared.leftFor)),
      unit ? "unit" : "group",
    )
    await writeAudit(tx, actor, {
      eventId: matter.eventId,
      action: "hand.copy",
      subject: { kind: "notice", id: round, title: matter.title },
    })
    return accept(shared.text)
  })

/**
 * Records what these people have been told, by whom and how: what the copied text said, or else what the page showed. Returns the
 * number of people. Refusals: no_such_notice, line_gone.
 */
export const tickLines = (actor: Actor, input: z.output<typeof tickInput>, now: Date) =>
  withMatter<{ count: number }>(actor, input.round, now, async (tx, matter) => {
    const { how } = input
    const { kind, readers, shown, contact } = await chosenIn(tx, matter, input)
    const copied = how === "direct" ? [] : toldByCopy(readers, kind)
    const parts = copied.length > 0 ? copied : shown
    if (parts.length === 0) return refuse({ code: "line_gone" })
    const via = input.via || contact
    await markTold(tx, rowsByPerson(parts), how, actor.name, now)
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
    return accept({ count: parts.length })
  })

/** Takes ticks back, with those of the messages that were replaced. Refusals: no_such_notice, line_gone, line_replaced. */
export const untickLines = (actor: Actor, { round, participationId }: z.output<typeof untickInput>, now: Date) =>
  withMatter<{ count: number }>(actor, round, now, async (tx, matter) => {
    const ticked = matter.rest.filter((message) =>
      participationId
        ? message.participationId === participationId && HAND_WAYS.some((way) => way === message.how)
        : message.how === "group",
    )
    if (ticked.length === 0) return refuse({ code: "line_gone" })
    const ids = ticked.map((message) => message.participationId)
    const all = groupedBy(
      await handMessages(tx, Prisma.sql`m."participationId" = ANY(${ids})`, now),
      (message) => `${message.participationId} ${message.subject}`,
    )
    const undone: HandMessage[] = []
    const together: HandMessage[] = []
    for (const message of ticked) {
      const own = all.get(`${message.participationId} ${message.subject}`) ?? []
      const isSameTick = ({ knownAt }: HandMessage): boolean => Number(knownAt) === Number(message.knownAt)
      // They have heard something newer since, and must not be told the older.
      if (own.some((other) => other.createdAt > message.createdAt && other.how !== null && !isSameTick(other))) continue
      undone.push(message)
      together.push(...own.filter(isSameTick))
    }
    if (undone.length === 0) return refuse({ code: "line_replaced" })
    for (const [at, some] of groupedBy(together, ({ knownAt }) => Number(knownAt))) {
      const keys = some.map(({ key }) => key)
      await markCopies(tx, keys, new Date(at), null)
      await tx.$executeRaw`UPDATE "HandMessage" SET "toldAt" = NULL, how = NULL, via = '', "toldBy" = '' WHERE key = ANY(${keys})`
      const readers = participationId ? Prisma.sql`"participationId" = ${participationId}` : Prisma.sql`how = 'group'`
      await tx.$executeRaw`
        UPDATE "HeardFact" SET "toldAt" = NULL, how = NULL, "toldBy" = ''
        WHERE ${readers} AND "toldAt" = ${new Date(at)} AND round = ANY(${[...new Set(some.map((message) => message.round))]})`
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
