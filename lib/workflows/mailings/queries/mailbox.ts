import { mayIssueLinks } from "@/lib/core/accounts/policy"
import { linkPathsNow } from "@/lib/core/accounts/store/link-rows"
import { pageOf } from "@/lib/core/directory/rules/paging"
import { eventFor } from "@/lib/core/events/queries/access"
import { mailPayload } from "@/lib/core/notices/schema"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { storable } from "@/lib/kernel/storable"
import { db } from "@/lib/platform/db"
import { isDemo, RECEIVED_BY_DEMO } from "@/lib/platform/demo-mailbox"
import type { ShownMail } from "../schema"
import { loadMailShower } from "./shown"

const PAGE_SIZE = 12
const RECEIVED = Prisma.sql`FROM "OutboxMessage" WHERE starts_with("providerId", ${RECEIVED_BY_DEMO}) AND channel = 'mail' AND "sentAt" IS NOT NULL`
/** Mails to people who are not yet on the list, such as registrants, name their event only for its branding. */
const EVENT_ID = Prisma.sql`coalesce(payload->>'brandingOf', payload->>'eventId')`

type ReceivedMail = { id: string; name: string; to: string; subject: string; sentAt: Date }
export type Mailbox = {
  readonly mails: readonly ReceivedMail[]
  readonly paging: { readonly total: number; readonly page: number; readonly pages: number }
  readonly opened: { readonly id: string; readonly mail: ShownMail } | null
}

/** Of the events that have mails, those whose personal links the actor may see. */
async function loadOpenEventIds(actor: Actor): Promise<string[]> {
  const ids: string[] = []
  for (const { id } of await db().$queryRaw<{ id: string }[]>`SELECT DISTINCT ${EVENT_ID} AS id ${RECEIVED}`)
    if (mayIssueLinks(actor, (await eventFor(actor, id))?.membership ?? null)) ids.push(id)
  return ids
}

async function showWithLink(stored: unknown): Promise<ShownMail> {
  const payload = mailPayload.parse(stored)
  const address = await loadLinkAddress()
  const [path] = (await linkPathsNow(address && payload.pageOf ? [payload.pageOf] : [])).values()
  return (await loadMailShower(db(), [payload]))(payload, path && address + path)
}

/** What the demo's mailbox has received, the newest first, and one mail with its working link. Null outside the demo. */
export async function mailboxFor(
  actor: Actor,
  asked: { search: string; page: number; mail: string },
): Promise<Mailbox | null> {
  if (!isDemo()) return null
  const readable = Prisma.sql`${RECEIVED} AND ${EVENT_ID} = ANY(${await loadOpenEventIds(actor)})`
  const found = Prisma.sql`${readable}
    AND position(lower(${storable(asked.search)}) IN lower(concat_ws(' ', payload->>'name', payload->>'to', payload->>'subject'))) > 0`
  const [counted] = await db().$queryRaw<{ count: number }[]>`SELECT count(*)::int ${found}`
  const { skip, take, ...paging } = pageOf(counted?.count ?? 0, asked.page, PAGE_SIZE)
  const mails = await db().$queryRaw<ReceivedMail[]>`
    SELECT id, payload->>'name' AS name, payload->>'to' AS "to", payload->>'subject' AS subject, "sentAt" ${found}
    ORDER BY number DESC LIMIT ${take} OFFSET ${skip}`
  const id = storable(asked.mail) || (mails[0]?.id ?? "")
  const [row] = await db().$queryRaw<{ payload: unknown }[]>`SELECT payload ${readable} AND id = ${id}`
  return { mails, paging, opened: row ? { id, mail: await showWithLink(row.payload) } : null }
}
