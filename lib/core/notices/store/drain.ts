import { addMinutes, addSeconds, max } from "date-fns"
import { hidePasswordLinks } from "@/lib/core/accounts/rules/password-links"
import { linkPathsNow } from "@/lib/core/accounts/store/link-rows"
import { passwordLinkPathNow } from "@/lib/core/accounts/store/password-link-rows"
import { deadAmong } from "@/lib/core/directory/queries/deaths"
import { standingAddresses } from "@/lib/core/directory/store/standing-addresses"
import { loadLinkAddress, loadOfficeAddress } from "@/lib/core/office/queries/link-address"
import { Prisma } from "@/lib/generated/prisma/client"
import { limitsOf } from "@/lib/kernel/channel-limits"
import type { SendingChannel } from "@/lib/kernel/channels"
import { channelSettings } from "@/lib/kernel/channels"
import { pick } from "@/lib/kernel/pick"
import { nextTry } from "@/lib/kernel/retry"
import { storable } from "@/lib/kernel/storable"
import type { Mail, MailTransport, SendFailure, SendResult } from "@/lib/platform/channels/sender"
import { failureOf } from "@/lib/platform/channels/sender"
import { db, transaction } from "@/lib/platform/db"
import { giveWay } from "@/lib/platform/give-way"
import { messageIdFor } from "@/lib/platform/mail"
import { loadMailRenderer, type MailRenderer } from "../queries/mail-renderer"
import type { Blame } from "../rules/blame"
import { ownPageMark } from "../rules/own-page"
import type { MailPayload } from "../schema"
import { mailPayload } from "../schema"
import { listWaiting } from "./by-hand"
import { channelDown, PATIENCE } from "./outage"
import { countTrials, pauseAfterRefusals, weighRefusal } from "./refusals"
import { giveUp, markSent } from "./settle"
import type { TakenMessage } from "./take"
import { heldUntil, LOCK_MINUTES, RENEW_SECONDS, takeMessages, whileLocked } from "./take"

const MAIL_BATCH = 20
/** A slow batch is put back after so many seconds, while its lock still lasts until the first renewal. */
const BATCH_SECONDS = LOCK_MINUTES * 60 - 2 * RENEW_SECONDS

const shortened = (reason: string): string => storable(reason).slice(0, 500)

export type Drained = { sent: number; retried: number; failed: number }

/** Leaves these messages to a later round. They have used none of the quota. `reason` is shown with the first. */
async function putBack(rows: readonly TakenMessage[], nextTryAt: Date, reason?: string): Promise<void> {
  if (reason)
    await db().outboxMessage.updateMany({ where: { id: rows[0]?.id ?? "" }, data: { lastError: shortened(reason) } })
  await db().outboxMessage.updateMany({
    where: { id: { in: rows.map(({ id }) => id) }, sentAt: null },
    data: { lockedUntil: null, takenAt: null, nextTryAt },
  })
}

/**
 * Sends all due messages of a channel that its limits allow. Two processes never take the same row. A message whose fate is unknown
 * is repeated only where the other side recognises a repeat. Temporary failures are retried (lib/kernel/retry.ts); what fails goes on by
 * the person's next channel. A channel that takes nothing ends the round, and costs no message one of its attempts.
 * A refusal that may concern one message does not end it: the next messages show whom it concerns (./refusals.ts).
 * Nothing leaves for somebody who has died since it was written. `clock` is read anew for every message, because a round can take long.
 */
export async function drainOutbox(
  clock: () => Date,
  transport: MailTransport,
  channel: SendingChannel = "mail",
  settings = channelSettings.parse({}),
): Promise<Drained> {
  const drained: Drained = { sent: 0, retried: 0, failed: 0 }
  const limits = limitsOf(channel, settings)
  // Others are taken one by one, so that a crash leaves at most one for each connection in doubt.
  const most = channel === "mail" ? MAIL_BATCH : 1
  /** The refusals since the last accepted message that are taken to concern the account, and how many more are risked. */
  let suspicion: { last: SendFailure; trialsLeft: number } | null = null
  for (;;) {
    const taken = clock()
    const batch = await takeMessages(channel, most, limits, taken)
    const payloads = batch.map(({ payload }) => mailPayload.safeParse(payload).data)
    const readers = payloads.flatMap((payload) => payload?.pageOf ?? [])
    const address = readers.length > 0 ? await loadLinkAddress() : null
    const linkTo = (path: string | undefined): string | undefined => (address && path ? address + path : undefined)
    const paths = await linkPathsNow(address ? readers : [])
    const standing = paths.size > 0 ? await transaction((tx) => standingAddresses(tx, [...paths.keys()], taken)) : paths
    const dead = await deadAmong(readers)
    const render =
      channel === "mail" ? await loadMailRenderer(payloads.filter((payload) => payload !== undefined)) : null
    for (const [index, row] of batch.entries()) {
      await giveWay()
      if (clock() >= addSeconds(taken, BATCH_SECONDS)) {
        await putBack(batch.slice(index), clock())
        break
      }
      const payload = payloads[index]
      if (dead.has(payload?.pageOf ?? "")) {
        await db().outboxMessage.updateMany({ where: { id: row.id }, data: { fallback: [], takenAt: null } })
        await giveUp(Prisma.sql`id = ${row.id} AND "sentAt" IS NULL`, "died", clock())
        drained.failed += 1
        continue
      }
      const passwordPage = payload?.passwordLinkId ? await loadPasswordPage(payload.passwordLinkId, clock()) : undefined
      if (passwordPage === null) {
        await db().outboxMessage.deleteMany({ where: { id: row.id } })
        continue
      }
      const hold = payload && (await heldUntil(channel, limits, row, payload, clock()))
      if (hold && !(hold.forHours && row.fallback.length > 0)) {
        await putBack([row], hold.until, hold.forHours ? "person_limit" : undefined)
        continue
      }
      const messageId = messageIdFor(row.id, channel === "mail" ? settings.sign : "")
      const pageOf = payload?.pageOf ?? ""
      const mail =
        payload &&
        mailOf(render, messageId, payload, linkTo(paths.get(pageOf)), linkTo(standing.get(pageOf)), passwordPage)
      const inDoubt = row.unsureAt && clock().getTime() - row.unsureAt.getTime() >= limits.knowsRepeats * 60_000
      const leftAt = clock()
      const result =
        mail && !inDoubt && !hold
          ? await whileLocked(batch.slice(index), clock, () => send(transport, mail))
          : failureOf({ concerns: "message", cause: inDoubt ? "unsure" : hold ? "person_limit" : "field_missing" }, "")
      if (result.sent) {
        await markSent(channel, row, result.providerId ?? null, leftAt, clock())
        drained.sent += 1
        suspicion = null
        continue
      }
      const blame = result.refusal && (await weighRefusal(channel, row, result, clock()))
      if (blame === "account") {
        drained.retried += 1
        const trials: number = suspicion?.trialsLeft ?? (await countTrials(channel, row))
        suspicion = { last: result, trialsLeft: trials - 1 }
        if (suspicion.trialsLeft > 0) continue
        const left = batch.slice(index + 1)
        const now = clock()
        await pauseAfterRefusals(channel, result, now, () => putBack(left, now))
        return { ...drained, retried: drained.retried + left.length }
      }
      if (blame || result.fault !== "server") drained[await settle(channel, row, result, blame, clock())] += 1
      if (!blame && (result.fault === "server" || result.fault === "unsure")) {
        const left = batch.slice(result.fault === "server" ? index : index + 1)
        const now = clock()
        await channelDown(channel, result, now, () => putBack(left, now, result.reason))
        return { ...drained, retried: drained.retried + left.length }
      }
    }
    if (batch.length < most) break
  }
  if (suspicion) await pauseAfterRefusals(channel, suspicion.last, clock())
  return drained
}

/** Null when the link has ended while its mail waited, or the office has no address any more. */
async function loadPasswordPage(linkId: string, now: Date): Promise<string | null> {
  const address = await loadOfficeAddress()
  const path = await passwordLinkPathNow(linkId, now)
  return address && path && address + path
}

async function send(transport: MailTransport, mail: Mail): Promise<SendResult> {
  const result = await transport.send(mail)
  return result.sent ? result : { ...result, reason: hidePasswordLinks(result.reason) }
}

/**
 * The message as it leaves, with the address of the recipient's page, which is in no table: their standing link where that shows
 * the event. Without `render` it is a short text, and null when it has none.
 */
function mailOf(
  render: MailRenderer | null,
  messageId: string,
  payload: MailPayload,
  eventPage: string | undefined,
  standingPage: string | undefined,
  passwordPage: string | undefined,
): Mail | null {
  const { to, phone, pageOf = "", short } = payload
  const page = standingPage ?? eventPage
  const shared = {
    ...pick(payload, ["subject", "values", "calendar"]),
    kind: payload.shortKind,
    page,
    ...(standingPage && { eventPage }),
    messageId,
  }
  if (render) return { ...shared, to, letterId: payload.letterId, ...render(payload, { page: passwordPage ?? page }) }
  return short ? { ...shared, to: phone || to, text: short.replaceAll(ownPageMark(pageOf), page ?? "").trim() } : null
}

/** Counts an attempt, and puts the message off or gives it up. `blame`: whom its refusal concerns, where that was in question. */
async function settle(
  channel: SendingChannel,
  row: TakenMessage,
  failure: SendFailure,
  blame: Blame | undefined,
  now: Date,
): Promise<keyof Drained> {
  const attempts = row.attempts + 1
  const { fault, minutes = 0, refusal } = failure
  // Not every mail program drops a repeat, so a mail in doubt is repeated once.
  const twiceInDoubt = channel === "mail" && fault === "unsure" && row.unsureAt !== null
  const isRefusedForGood = refusal?.isFinal ?? ("permanent" in failure && failure.permanent)
  // A message's last channel does not give it up on words alone.
  const final = isRefusedForGood && (blame !== "open" || refusal?.ofRecipient === "stated" || row.fallback.length > 0)
  // With another channel at hand nobody waits for hours.
  const impatient = row.fallback.length > 0 && (attempts > 2 || minutes > (row.urgentBy ? 1 : PATIENCE))
  const usual = final || impatient || twiceInDoubt ? null : nextTry(attempts, now)
  const next = usual && max([usual, addMinutes(now, minutes)])
  const again = next && { nextTryAt: next, lockedUntil: null, lastError: shortened(failure.reason) }
  const unsureAt = row.unsureAt ?? (fault === "unsure" ? now : null)
  await db().outboxMessage.updateMany({
    where: { id: row.id, sentAt: null },
    // A message that was refused has used none of the person's limit.
    data: { ...again, attempts, unsureAt, ...(next && !unsureAt && channel === "sms" && { takenAt: null }) },
  })
  if (!next)
    await giveUp(Prisma.sql`id = ${row.id} AND "sentAt" IS NULL`, twiceInDoubt ? "unsure" : failure.reason, now)
  else if (isRefusedForGood || next > addMinutes(now, PATIENCE))
    await listWaiting(Prisma.sql`id = ${row.id}`, failure.reason, now)
  return next ? "retried" : "failed"
}
