import { randomBytes } from "node:crypto"
import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { Webhook } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { outgoingAddress } from "@/lib/kernel/outgoing-address"
import { isSame } from "@/lib/kernel/same"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { isDemo } from "@/lib/platform/demo-mailbox"
import { newId } from "@/lib/platform/new-id"
import { seal } from "@/lib/platform/sealed"
import { SEALED_AS, secretOf } from "../queries"
import { SECRET_PREFIX } from "../rules/signature"
import {
  type changeWebhookInput,
  MOST_WEBHOOKS,
  type registerWebhookInput,
  type sendAgainInput,
  type switchWebhookInput,
  type webhookInput,
} from "../schema/inputs"

const newSecret = (): string => SECRET_PREFIX + randomBytes(32).toString("base64")
const takeTurn = (tx: Tx): Promise<number> => tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('webhooks'))`
const inOrder = (kinds: readonly string[]): string[] => [...new Set(kinds)].sort()

/** The log has the host alone, because the rest of an address may be a secret. */
const factsOf = ({ name, url, kinds, disabledAt }: Webhook) => ({
  name,
  address: new URL(url).host,
  webhookKinds: kinds,
  disabled: disabledAt !== null,
})

const audit = (tx: Tx, actor: Actor, action: string, hook: Webhook, change: { before?: object; after?: object } = {}) =>
  writeAudit(tx, actor, {
    action,
    subject: { kind: "webhook", id: hook.id, title: hook.name || new URL(hook.url).host },
    ...change,
  })

/** Works on one address. Refusals: not_allowed, no_such_webhook. */
const withWebhook = <T>(actor: Actor, id: string, work: (tx: Tx, hook: Webhook) => Promise<Outcome<T>>) =>
  inTransaction<Outcome<T>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    await takeTurn(tx)
    const hook = await tx.webhook.findUnique({ where: { id } })
    return hook ? work(tx, hook) : refuse({ code: "no_such_webhook" })
  })

/**
 * Adds an address, and returns the secret with which its messages are signed. The same request again returns the same.
 * Refusals: not_allowed, webhook_exists, too_many_webhooks, and those of `outgoingAddress`.
 */
export const registerWebhook = (actor: Actor, input: z.output<typeof registerWebhookInput>, now: Date) =>
  inTransaction<Outcome<{ id: string; secret: string }>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const url = outgoingAddress(input.url)
    if (!url.ok) return url
    await takeTurn(tx)
    const fields = { url: url.value, name: input.name, kinds: inOrder(input.kinds) }
    const twin = await tx.webhook.findUnique({ where: { url: url.value } })
    if (twin) {
      const isRepeat = twin.name === fields.name && isSame(twin.kinds, fields.kinds) && !twin.disabledAt
      const secret = isRepeat && secretOf(twin)
      return secret ? accept({ id: twin.id, secret }) : refuse({ code: "webhook_exists", input: "url" })
    }
    if ((await tx.webhook.count()) >= MOST_WEBHOOKS) return refuse({ code: "too_many_webhooks", most: MOST_WEBHOOKS })
    const secret = newSecret()
    const hook = await tx.webhook.create({ data: { ...fields, sealedSecret: seal(secret, SEALED_AS), createdAt: now } })
    await audit(tx, actor, "webhook.create", hook, { after: factsOf(hook) })
    return accept({ id: hook.id, secret })
  })

/** Corrects an address. It keeps its secret, and what waits goes to the new address at once. */
export const changeWebhook = (actor: Actor, input: z.output<typeof changeWebhookInput>, now: Date) =>
  withWebhook<null>(actor, input.webhookId, async (tx, before) => {
    const url = outgoingAddress(input.url)
    if (!url.ok) return url
    if ((await tx.webhook.count({ where: { url: url.value, id: { not: before.id } } })) > 0)
      return refuse({ code: "webhook_exists", input: "url" })
    const data = { url: url.value, name: input.name, kinds: inOrder(input.kinds) }
    const after = await tx.webhook.update({ where: { id: before.id }, data })
    if (after.url !== before.url)
      await tx.webhookDelivery.updateMany({
        where: { webhookId: before.id, sentAt: null, failedAt: null },
        data: { nextTryAt: now },
      })
    if (!isSame(factsOf(before), factsOf(after)) || after.url !== before.url)
      await audit(tx, actor, "webhook.update", after, { before: factsOf(before), after: factsOf(after) })
    return accept(null)
  })

export const switchWebhook = (actor: Actor, { webhookId, on }: z.output<typeof switchWebhookInput>, now: Date) =>
  withWebhook<null>(actor, webhookId, async (tx, hook) => {
    if (on === (hook.disabledAt === null)) return accept(null)
    await tx.webhook.update({ where: { id: hook.id }, data: { disabledAt: on ? null : now, gone: false } })
    await audit(tx, actor, "webhook.update", hook, { before: { disabled: on }, after: { disabled: !on } })
    return accept(null)
  })

/** Replaces the secret. Every later attempt is signed with the new one. */
export const renewWebhookSecret = (actor: Actor, { webhookId }: z.output<typeof webhookInput>) =>
  withWebhook<null>(actor, webhookId, async (tx, hook) => {
    await tx.webhook.update({ where: { id: hook.id }, data: { sealedSecret: seal(newSecret(), SEALED_AS) } })
    await audit(tx, actor, "webhook.renew", hook)
    return accept(null)
  })

/** Removes an address with its log. */
export const removeWebhook = (actor: Actor, { webhookId }: z.output<typeof webhookInput>) =>
  withWebhook<null>(actor, webhookId, async (tx, hook) => {
    await tx.webhook.delete({ where: { id: hook.id } })
    await audit(tx, actor, "webhook.delete", hook, { before: factsOf(hook) })
    return accept(null)
  })

/** What an administrator sends by hand leaves at once. */
const endPause = (tx: Tx, id: string) => tx.webhook.update({ where: { id }, data: { pausedUntil: null } })

/** Sends `webhook.test` to one address, unless a test has not been tried yet. Refusals: webhook_off, demo_sends_nothing. */
export const testWebhook = (actor: Actor, { webhookId }: z.output<typeof webhookInput>, now: Date) =>
  withWebhook<null>(actor, webhookId, async (tx, hook) => {
    if (hook.disabledAt) return refuse({ code: "webhook_off" })
    if (isDemo()) return refuse({ code: "demo_sends_nothing" })
    await endPause(tx, webhookId)
    const test = { webhookId, kind: "webhook.test" }
    if ((await tx.webhookDelivery.count({ where: { ...test, triedAt: null } })) > 0) return accept(null)
    await tx.webhookDelivery.create({
      data: { ...test, id: newId(), data: { webhookId }, createdAt: now, nextTryAt: now },
    })
    await audit(tx, actor, "webhook.test", hook)
    return accept(null)
  })

/** 重新发送: begins a new series of attempts at once, under the same id. Refusals: webhook_off, no_such_delivery. */
export const sendWebhookAgain = (actor: Actor, { webhookId, deliveryId }: z.output<typeof sendAgainInput>, now: Date) =>
  withWebhook<{ count: number }>(actor, webhookId, async (tx, hook) => {
    if (hook.disabledAt) return refuse({ code: "webhook_off" })
    await endPause(tx, webhookId)
    const { count } = await tx.webhookDelivery.updateMany({
      where: { webhookId, ...(deliveryId ? { id: deliveryId } : { failedAt: { not: null } }) },
      data: { attempts: 0, nextTryAt: now, sentAt: null, failedAt: null },
    })
    if (count > 0) await audit(tx, actor, "webhook.retry", hook, { after: { count } })
    return count === 0 && deliveryId ? refuse({ code: "no_such_delivery" }) : accept({ count })
  })
