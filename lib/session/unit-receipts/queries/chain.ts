import { createHash } from "node:crypto"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { maySendNotices } from "@/lib/core/notices/policy"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import type { Actor } from "@/lib/kernel/actor"
import { decoded } from "@/lib/kernel/decoded"
import { type Encoded, encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { checkQuotedDate } from "@/lib/session/series/queries/quoted-date"
import { plainLine } from "../rules/chain/entry"
import { CHAIN, type ChainImportRow } from "../rules/chain/list"
import type { ChainNotice, ChainWrite } from "../rules/chain/notice"
import { chainNames } from "../rules/chain/people"
import { planChain } from "../rules/chain/plan"
import { CHAIN_LIMITS } from "../schema"

/** `noticeId` null: the published plan. */
type Which = { readonly eventId: string; readonly noticeId: string | null }
export type ChainFile = ImportInput & Which

/** By participation id, the copy that was sent last, and the last that asks for an answer. A later version of the plan need not ask again. */
type Copies = ReadonlyMap<
  string,
  {
    readonly sentId: string
    readonly askingId: string | undefined
    /** The same for all waiting places of a unit, which share one message. */
    readonly reader: string
  }
>

/** The recipients of a notice with their receipts. Null when it has none, or the actor may not enter them. */
export async function chainNoticeFor(
  actor: Actor,
  { eventId, noticeId }: Which,
  tx: Tx = db(),
): Promise<(ChainNotice & { readonly title: string; readonly copies: Copies }) | null> {
  const access = await eventFor(actor, eventId, tx)
  if (!access || !maySendNotices(actor, access.membership)) return null
  const rows = await receiptRows(tx, eventId, noticeId, maySeePersonalData(actor, access.membership))
  const asking = await tx.noticeRecipient.findMany({
    where: {
      notice: { eventId, wantsAnswer: true, ...(noticeId === null ? { kind: "PUBLISHED" } : { id: noticeId }) },
    },
    orderBy: { noticeId: "asc" },
    select: { id: true, participationId: true, notice: { select: { id: true, title: true } } },
  })
  const [first] = rows
  if (!first) return null
  // The newest notice may only tell one person that their leave is approved.
  const asked = asking.at(-1)?.notice ?? { id: first.noticeId, title: first.noticeTitle }
  const askingIds = new Map(asking.map(({ id, participationId }) => [participationId, id]))
  const places = await tx.participation.findMany({
    where: { eventId, ...ON_LIST },
    select: { id: true, attendsOnline: true, person: { select: { post: true, isPlaceholder: true } } },
  })
  const posts = new Map(places.map(({ id, person }) => [id, person.post]))
  const waiting = new Set(places.filter(({ person }) => person.isPlaceholder).map(({ id }) => id))
  const online = new Set(places.filter(({ attendsOnline }) => attendsOnline).map(({ id }) => id))
  const people = rows.map(({ participationId: id, readAt, ...row }) => {
    const post = posts.get(id) ?? ""
    const belongs = [row.groupName, row.unit, post].filter((text) => text !== "")
    const label = [row.name, ...belongs].join(" ")
    return {
      ...row,
      id,
      post,
      belongs,
      label,
      awaitsName: waiting.has(id),
      attendsOnline: online.has(id),
      isAsked: askingIds.has(id),
      hasRead: readAt !== null,
    }
  })
  const copies = new Map(
    people.map(({ id, recipientId, awaitsName, name }) => [
      id,
      { sentId: recipientId, askingId: askingIds.get(id), reader: awaitsName ? name : id },
    ]),
  )
  const event = await tx.event.findUniqueOrThrow({
    where: { id: eventId },
    select: { kind: true, bodyId: true, settings: true },
  })
  return { noticeId: asked.id, title: asked.title, event, people, copies }
}

/** Compares a pasted chain with the receipts as stored in `tx`. Refusals: no_such_notice, chain_too_long, and as `checkQuotedDate` and `planImport`. */
export async function plannedChain(
  tx: Tx,
  actor: Actor,
  input: ChainFile,
): Promise<Outcome<Planned<ChainWrite[]> & { readonly copies: Copies }>> {
  const notice = await chainNoticeFor(actor, input, tx)
  if (!notice) return refuse({ code: "no_such_notice" })
  const text = decoded(input.file.bytes)?.text.trimEnd() ?? ""
  const lines = text.split(/\r\n|[\n\r\u2028]/, CHAIN_LIMITS.lines + 1)
  if (text.length > CHAIN_LIMITS.characters || lines.length > CHAIN_LIMITS.lines)
    return refuse({ code: "chain_too_long", ...CHAIN_LIMITS })
  const dated = await checkQuotedDate(tx, input.eventId, text)
  if (!dated.ok) return dated
  const mentioned = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM "Person" WHERE strpos(${text.replaceAll("\0", " ")}, name) > 0`
  const directory = await tx.person.findMany({
    where: {
      id: { in: mentioned.map(({ id }) => id) },
      death: null,
      AND: await joinablePersons(tx, actor),
    },
    select: { id: true, name: true, unit: true, post: true },
    orderBy: { id: "asc" },
  })
  const context = chainNames(notice.people, directory)
  // Imported lines are remembered with the user's answers, so an undo forgets them too.
  const lineKey = ({ number }: ChainImportRow): string =>
    `line:${createHash("sha256")
      .update(`${input.noticeId ?? input.eventId}\n${plainLine(lines[number - 1] ?? "")}`)
      .digest("hex")
      .slice(0, 20)}`
  const wasImported = (row: ChainImportRow): boolean => row.source.doubts.chosen(lineKey(row)) !== undefined
  let newKeys: string[] = []
  const judge = (rows: readonly ChainImportRow[]): ReturnType<typeof planChain> => {
    const judged = planChain(rows, { ...notice, directory, wasImported })
    newKeys = rows.filter((row) => !row.isStopped && row.status !== "skipped" && !wasImported(row)).map(lineKey)
    return judged
  }
  const importer = { list: CHAIN, context, judge }
  const planned = await planImport(tx, importer, input, [{ sheet: "", rows: lines.map((line) => [line]), lines }])
  if (!planned.ok) return planned
  const lasting = new Map([...planned.value.lasting, ...newKeys.map((key) => [key, "imported"] as const)])
  return accept({ ...planned.value, lasting, copies: notice.copies })
}

/** The preview, for the way to the browser. A chain has no sheets or headings to choose. */
export async function encodedChainPreview(actor: Actor, input: ChainFile): Promise<Outcome<Encoded<Preview>>> {
  const planned = await plannedChain(db(), actor, input)
  return encodeOutcome(planned.ok ? accept<Preview>({ ...planned.value.preview, sheets: [] }) : planned)
}
