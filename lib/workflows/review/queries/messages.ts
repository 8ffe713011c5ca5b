import { openChannels } from "@/lib/core/channels/queries"
import { handMessages, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { loadShownMessages } from "@/lib/core/notices/queries/deliveries"
import type { MailPayload } from "@/lib/core/notices/schema"
import type { MessageKeys } from "@/lib/core/notices/store/written-keys"
import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { loadLines } from "@/lib/workflows/by-hand/queries/lines"
import { personText } from "@/lib/workflows/by-hand/rules/texts"
import { loadMailShower } from "@/lib/workflows/mailings/queries/shown"
import type { Messages, MessageText } from "../schema"

/** As many different texts as a preview shows, and as many messages by hand as it words. A name finds the others. */
const SHOWN_TEXTS = 50
const WORDED_BY_HAND = 200
const NAMED = 3
/** So many of the texts are shown as their mails look. Each carries the logo. */
const DESIGNED = 12

type Text = Omit<MessageText, "mail"> & { readonly payload?: MailPayload }

const countOf = (texts: readonly Text[]): number => texts.reduce((sum, { count }) => sum + count, 0)

async function withMails(tx: Tx, texts: readonly Text[]): Promise<MessageText[]> {
  const designed = texts.flatMap(({ payload }) => payload ?? []).slice(0, DESIGNED)
  const show = await loadMailShower(tx, designed)
  return texts.map(({ payload, ...text }) =>
    payload && designed.includes(payload) ? { ...text, mail: show(payload) } : text,
  )
}

/** `name`: only the texts for people so called. `samples`: for how many people a reader's message stands, if the others have no words yet. */
type Shown = { readonly name: string; readonly samples: ReadonlyMap<string, number> }

/** The messages with these keys, as their readers get them. Callers check permissions. */
export async function loadMessages(tx: Tx, keys: MessageKeys, { name, samples }: Shown, now: Date): Promise<Messages> {
  const open = [...(await openChannels(tx)).keys()]
  const { rows, channels, overLimit, sms } = await loadShownMessages(tx, {
    dedupeKey: { in: keys.outbox },
    channel: { in: open },
  })
  const waiting = await handMessages(tx, Prisma.sql`m.key = ANY(${keys.byHand}) AND ${stillWaits(now)}`, now)
  const isWanted = (reader: { name: string }): boolean => reader.name.toLowerCase().includes(name.toLowerCase())
  const wanted = waiting.filter(isWanted)
  const t = wordsFor(officeLocale(), "byHand")
  const mails = rows.filter(isWanted)
  const all: Text[] = [
    ...mails
      .filter(({ isWorded }) => isWorded)
      .map((row) => ({
        count: (row.mail.derived && row.kind === "notice" && samples.get(row.pageOf)) || 1,
        ...pick(row, ["name", "channel", "subject", "text", "hasEntry"]),
        payload: row.channel === "mail" ? row.mail : undefined,
      })),
    ...(await loadLines(tx, wanted.slice(0, WORDED_BY_HAND), now)).map((line) => ({
      count: 1,
      name: line.name,
      channel: null,
      subject: "",
      hasEntry: false,
      text: personText(line, null, t),
    })),
  ]
  const alike = groupedBy(all, (own) =>
    JSON.stringify([own.channel, own.subject, own.hasEntry, own.text.replace(own.name, "")]),
  )
  const texts = [...alike.values()]
    .flatMap((own) => own.slice(0, 1).map((first) => ({ ...first, count: countOf(own) })))
    .sort((a, b) => b.count - a.count)
  const byHand = new Map(waiting.map((message) => [message.participationId, message.name]))
  const readers = rows.filter(({ channel }) => channel !== "robot").map((row) => row.pageOf || row.name)
  return {
    channels,
    overLimit,
    sms,
    people: new Set([...readers, ...byHand.keys()]).size,
    byHand: byHand.size,
    byHandNames: [...byHand.values()].slice(0, NAMED),
    texts: await withMails(tx, texts.slice(0, SHOWN_TEXTS)),
    more: Math.max(0, mails.length + wanted.length - countOf(texts.slice(0, SHOWN_TEXTS))),
  }
}
