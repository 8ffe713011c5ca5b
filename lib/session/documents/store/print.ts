import QRCode from "qrcode"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { handOutRecord, recordHandOut, writeAudit } from "@/lib/core/audit/store"
import { maySeePersonalData, mayTakeFiles } from "@/lib/core/events/policy"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { DocumentPart } from "@/lib/platform/typst"
import { loadPrintBrand } from "../queries/brand"
import { type Cards, cardsToPrint, loadChangedParts } from "../queries/changed-parts"
import { forMeeting, type PlanRefusal, type PlanToPrint, planToPrint } from "../queries/plan"
import { paperLoader } from "../queries/present-values"
import { isRestrictedMeeting } from "../queries/schedule-pictures"
import { buildDocument } from "../rules/build"
import { fileNameOf } from "../rules/file-name"
import { isFinal, type Paper } from "../rules/paper"
import { changedPages } from "../rules/printed/changed-pages"
import { contentsOf } from "../rules/printed/contents"
import { peopleOn } from "../rules/printed/people-on"
import { BRANDED_KINDS, type DocumentInput, hasFormat } from "../schema"
import type { LoadOrderedCards, StaleCards } from "../schema/cards"
import { makeFile } from "./make-file"
import { recordPrint } from "./print-record"

/** `mark`: what stands across the pages of a report or a handbook that is not final. */
export type PrintedFile = { bytes: Buffer; fileName: string; contentType: string; mark?: string }
export type PrintRefusal =
  | PlanRefusal
  | { readonly code: "too_large_to_read_back" }
  | { readonly code: "nothing_to_print" }
  | { readonly code: "nothing_changed" }
  | { readonly code: "needs_hidden" }
  | { readonly code: "not_published" }
  | { readonly code: "nobody_left" }
  | { readonly code: "no_such_format" }
  | { readonly code: "candidates_out_of_office"; readonly names: string }
  | { readonly code: "not_allowed" }
  | { readonly code: "no_files" }
  | { readonly code: "no_such_person" }

export const CONTENT_TYPES: Record<DocumentInput["format"] | "docx", string> = {
  docx: "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
  pdf: "application/pdf",
  xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  svg: "image/svg+xml",
  png: "image/png",
}

/** A document with all it takes to draw it, and to record that it was handed out. */
type Prepared = Cards & {
  readonly paper: Paper
  /** The same in the office's language, without version and time, from which contents are recorded. */
  readonly kept: Paper
  readonly codes: ReadonlyMap<string, string>
  /** The people whose slips, or the tables whose cards, are printed; undefined = all. */
  readonly only: ReadonlySet<string> | undefined
}
export type When = { readonly now: Date; readonly locale: Locale; readonly loadOrderedCards?: LoadOrderedCards }
type FindPlan = (version: DocumentInput["version"], meeting?: string) => ReturnType<typeof planToPrint>

const paperOf = (
  { plan, version, release, access }: PlanToPrint,
  { name: author }: UserActor,
  { now, locale }: When,
): Paper => ({
  plan,
  version,
  release,
  small: isSmallMeeting(access.event),
  assembly: assemblyOf(access.event),
  contact: { name: access.event.settings.contactName, phone: access.event.settings.contactPhone },
  now,
  author,
  locale,
  t: wordsFor(locale, "documents"),
})

export async function prepare(
  actor: UserActor,
  eventId: string,
  asked: DocumentInput,
  when: When,
  findPlan: FindPlan = (version, meeting) => planToPrint(actor, eventId, version, meeting),
  withCodes = asked.kind === "slips",
): Promise<Outcome<Prepared, PrintRefusal>> {
  const found = await findPlan(asked.version, asked.meeting)
  if (!found.ok) return found
  if (!mayTakeFiles(actor)) return refuse({ code: "no_files" })
  if (!hasFormat(asked)) return refuse({ code: "no_such_format" })
  if (asked.marks !== "none" && !maySeePersonalData(actor, found.value.access.membership))
    return refuse({ code: "needs_hidden" })
  const isPosted = asked.kind === "schedule-picture"
  if (isPosted && found.value.version === null) return refuse({ code: "not_published" })
  const loadPaper = paperLoader(found.value.access.event, found.value.plan)
  const kept = await loadPaper(asked)
  const paper = {
    ...kept,
    ...paperOf({ ...found.value, plan: kept.plan }, actor, when),
    brand: BRANDED_KINDS.includes(asked.kind) ? await loadPrintBrand(found.value.access.event) : undefined,
    isRestricted: (isPosted || asked.kind === "room-signs") && (await isRestrictedMeeting(found.value.access.event)),
  }
  const codes = withCodes ? await personalCodes(actor, paper) : accept(new Map<string, string>())
  if (!codes.ok) return codes
  const only = asked.only === "changed" ? await loadChangedParts({ ...kept, release: paper.release }, asked) : undefined
  const cards = await cardsToPrint(paper, kept, loadPaper, asked, when.loadOrderedCards)
  return accept({ paper, kept, codes: codes.value, only, ...cards })
}

/** Every print is in the audit log; those of versions and approved releases are also recorded with their contents. */
async function recordHandedOut(
  actor: UserActor,
  eventId: string,
  { paper, kept, ask, stale, facts, only }: Prepared,
  title: string,
  content: unknown,
): Promise<void> {
  const { version, release = null, now } = paper
  const { kind, format } = ask
  const handedOut = await handOutRecord({
    eventId,
    action: "document.print",
    subject: { kind: "document", id: ask.meeting ?? eventId, title },
    people: peopleOn(paper, ask, stale, only),
    content,
    version: release ? null : (version ?? "draft"),
    facts: { kind, release: release?.number ?? null, format },
  })
  if (!isFinal(paper)) return writeAudit(db(), actor, handedOut)
  const removed = stale?.remove.map(({ id }) => id) ?? []
  const isForAttendees = kind === "slips" || kind === "schedule-picture"
  const print = {
    eventId,
    kind,
    meetingId: ask.meeting ?? null,
    versionNumber: version,
    releaseNumber: release?.number ?? null,
    readerIds: isForAttendees ? [...(only ?? paper.plan.people.map(({ id }) => id))] : undefined,
    // A spreadsheet of cards is a list. No cards in the hall come from it.
    contents: kind === "name-cards" && format !== "pdf" ? null : contentsOf(kept, ask, facts, removed),
  }
  await recordPrint(actor, print, handedOut, now)
}

/**
 * Creates a document of a published version, a release or the draft (marked on every page) as PDF, spreadsheet or
 * image, and records it. Slips contain the QR code of the personal link; refuses slips when the actor may not issue
 * links.
 */
export async function printDocument(
  actor: UserActor,
  eventId: string,
  asked: DocumentInput,
  when: When,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const prepared = await prepare(actor, eventId, asked, when)
  if (!prepared.ok) return prepared
  const { paper, ask, codes, stale, only } = prepared.value
  const made = await makeFile(paper, ask, codes, stale, only)
  if (!made)
    return refuse({ code: only !== undefined || isUpToDate(asked, stale) ? "nothing_changed" : "nothing_to_print" })
  await recordHandedOut(actor, eventId, prepared.value, made.title, made.content)
  return accept({
    bytes: made.bytes,
    fileName: fileNameOf(paper, ask, made.title),
    contentType: CONTENT_TYPES[ask.format],
  })
}

type Together = {
  /** What the audit log says it was printed for. */
  readonly subjectId: string
  readonly version: DocumentInput["version"]
  /** Pages of the caller's own, from that version. */
  readonly own?: (paper: Paper) => DocumentPart
  readonly ownComesLast?: boolean
  /** Participation ids of those named there. */
  readonly people: readonly string[]
  /** `since`, for a sign-in list or an index: only the pages that differ from its print of that version. */
  readonly asks: readonly (DocumentInput & { readonly since?: DocumentInput["version"] })[]
  readonly title: (paper: Paper) => string
}

/**
 * Several documents in one PDF, in this order, after or before the caller's `own`; each is recorded like a print of its own.
 * Documents that are empty are left out, and so are changed cards that only go to another seat.
 */
export async function printTogether(
  actor: UserActor,
  eventId: string,
  { subjectId, version: source, own: ownPages, ownComesLast, people: named, asks, title }: Together,
  when: When,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const plans = new Map<string, ReturnType<FindPlan>>()
  const findPlan: FindPlan = async (version, meeting) => {
    const isRelease = typeof version === "object"
    const key = isRelease ? `${version.release} ${meeting}` : String(version)
    const known = plans.get(key) ?? planToPrint(actor, eventId, version, isRelease ? meeting : undefined)
    plans.set(key, known)
    const whole = await known
    return whole.ok && meeting && !isRelease ? accept(await forMeeting(whole.value, meeting)) : whole
  }
  const found = await findPlan(source)
  if (!found.ok) return found
  if (!mayTakeFiles(actor)) return refuse({ code: "no_files" })
  const cover = paperOf(found.value, actor, when)
  const own = ownPages?.(cover)
  const parts: DocumentPart[] = []
  const made: [Prepared, string, unknown?][] = []
  for (const { since, ...asked } of asks) {
    const prepared = await prepare(actor, eventId, asked, when, findPlan)
    if (!prepared.ok) return prepared
    const { paper, ask, codes, stale, only } = prepared.value
    const before = since === undefined ? null : await findPlan(since, ask.meeting)
    const built = before?.ok
      ? changedPages(paper, paperOf(before.value, actor, when), ask)
      : buildDocument(paper, ask, codes, ask.kind === "name-cards" ? withoutMoved(stale) : stale, only)
    // Cards that are only carried to other seats need no page, and are recorded at those seats.
    if (!built && ask.kind === "name-cards" && stale?.print.length) made.push([prepared.value, title(cover)])
    if (!built) continue
    parts.push(built)
    made.push([prepared.value, built.data.head.title, built.data])
  }
  if (own) parts.splice(ownComesLast ? parts.length : 0, 0, own)
  if (parts.length === 0) return refuse({ code: "nothing_to_print" })
  const bytes = await aside("renderParts", parts, { tags: false })
  if (own)
    await recordHandOut(actor, {
      eventId,
      action: "document.print",
      subject: { kind: "document", id: subjectId, title: title(cover) },
      people: named,
      content: own.data,
      version: cover.version ?? "draft",
      facts: { kind: own.template, release: null, format: "pdf" },
    })
  for (const [prepared, of, content] of made) await recordHandedOut(actor, eventId, prepared, of, content)
  return accept({ bytes, fileName: `${title(cover)}.pdf`, contentType: CONTENT_TYPES.pdf })
}

const withoutMoved = (stale: StaleCards | undefined): StaleCards | undefined =>
  stale && { ...stale, print: stale.print.filter(({ why }) => why.some((reason) => reason !== "seat")) }

/** Only changed cards were wanted, and there are none. */
const isUpToDate = ({ kind, only }: DocumentInput, stale: StaleCards | undefined): boolean =>
  stale !== undefined && (kind === "card-changes" || only === "changed") && stale.print.length === 0

/** The QR codes of the personal links. People who have left since the version was frozen have none. */
async function personalCodes(actor: UserActor, { plan }: Paper): Promise<Outcome<Map<string, string>, PrintRefusal>> {
  const address = await loadLinkAddress()
  // Without an address no link is issued, but slips still need the right to issue them.
  const wanted = address ? plan.people.map((person) => person.id) : []
  const still = await db().participation.findMany({
    where: { eventId: plan.event.id, id: { in: wanted }, listedUntil: null },
    select: { id: true },
  })
  const links = await linkTokensFor(
    actor,
    plan.event.id,
    still.map(({ id }) => id),
    { forSlips: true },
  )
  if (!links.ok) return links
  const codes = new Map<string, string>()
  for (const { participationId, path } of links.value)
    codes.set(participationId, await QRCode.toString(`${address}${path}`, { type: "svg", margin: 0 }))
  return accept(codes)
}
