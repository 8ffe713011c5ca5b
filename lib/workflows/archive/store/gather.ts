import { writeAudit } from "@/lib/core/audit/store"
import type { ArchivePaper } from "@/lib/core/contracts/archive"
import type { EventHead } from "@/lib/core/events/schema"
import { lockToRun } from "@/lib/core/events/store/running"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { UserActor } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { log, reasonOf } from "@/lib/platform/log"
import { wordsFor } from "@/lib/platform/messages"
import { asPdfA, declaresPdfA } from "@/lib/platform/pdf/archival"
import { pdfTexts } from "@/lib/platform/pdf/read"
import { archiveAccess } from "../queries/page-data"
import { papersOfEvent } from "../queries/papers"
import { archiveRulesOf, itemsOfArchive } from "../queries/stored"
import { numbered } from "../rules/numbers"
import { type FileForm, retentionOf } from "../schema"

export type Run = { readonly eventId: string; readonly runId: string }
type MadeFile = { bytes: Uint8Array<ArrayBuffer> | null; form: FileForm; ending: string; pages: number }
type Gathered = { made: (ArchivePaper & MadeFile)[]; unmade: ArchivePaper[]; missing: string[] }

/** Null when the paper is refused or fails. One such paper must not cost the office all others. */
async function fileOf({ file, key }: ArchivePaper): Promise<MadeFile | null> {
  if (!file) return { bytes: null, form: "listed", ending: "", pages: 0 }
  try {
    const printed = await asPdfA(file)
    if (!printed.ok) return null
    const { bytes, fileName } = printed.value
    const [ending = ""] = /\.[a-z\d]{1,11}$/.exec(fileName.toLowerCase()) ?? []
    const read = ending === ".pdf" ? await pdfTexts(bytes, 0) : null
    const pages = read && typeof read === "object" ? read.pages : 0
    return {
      bytes: new Uint8Array(bytes),
      form: pages > 0 && declaresPdfA(bytes) ? "archival" : "original",
      ending,
      pages,
    }
  } catch (error) {
    log.error("archive_paper_failed", { key, reason: reasonOf(error) })
    return null
  }
}

/** Numbers what was made and puts it in the place of what was there. An item that could not be made again stays as it is. */
async function writeItems(tx: Tx, event: EventHead, { made, unmade }: Gathered, sealed: boolean): Promise<void> {
  const eventId = event.id
  const year = Number(event.startsOn.slice(0, 4))
  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${`archive ${year}`}, 0))`
  const rules = await archiveRulesOf(tx)
  const earlier = await itemsOfArchive(eventId, tx)
  const highest = await tx.archiveItem.groupBy({ by: ["period"], where: { year }, _max: { serial: true } })
  const office = (await officeSettingsOf(tx)).name
  const fresh = made.filter(({ key }) => !sealed || !earlier.some((item) => item.key === key))
  const items = numbered(
    fresh.map((paper) => ({ ...paper, period: retentionOf(rules, paper.kind) })),
    year,
    earlier,
    new Map(highest.map(({ period, _max }) => [period, _max.serial ?? 0])),
  )
  if (!sealed) await tx.archiveItem.deleteMany({ where: { eventId, key: { notIn: unmade.map(({ key }) => key) } } })
  for (const { file: _, number = "", author, day = event.endsOn, secrecy = "", note = "", ...item } of items)
    await tx.archiveItem.create({
      data: { ...item, eventId, number, author: author || office || event.shortTitle, day, secrecy, note },
      select: { id: true },
    })
}

const writeArchive = (actor: UserActor, { eventId, runId }: Run, event: EventHead, gathered: Gathered, now: Date) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const access = await lockToRun(tx, actor, eventId)
    if (!access.ok) return access
    const row = await tx.archive.findFirst({ where: { eventId, runId } })
    if (!row) return accept(null)
    await writeItems(tx, event, gathered, row.sealed)
    const unmade = gathered.unmade.map(({ title }) => title)
    const t = wordsFor(DEFAULT_LOCALE, "archive")
    const missing = [...gathered.missing, ...unmade.map((title) => t("gaps.unmade", { title }))]
    await tx.archive.update({
      where: { eventId },
      data: { madeAt: now, madeByName: actor.name, revision: event.draftRevision, missing, unmade, runId: "" },
    })
    await writeAudit(tx, actor, {
      eventId,
      action: "archive.gather",
      subject: { kind: "event", id: eventId, title: event.title },
      after: { count: await tx.archiveItem.count({ where: { eventId } }) },
    })
    return accept(null)
  })

/**
 * Makes every paper of an event and files them all at once, for a run that `beginGathering` has opened. It reports its progress in the
 * archive's row, and ends without a change when that row no longer names the run.
 */
export async function gatherArchive(actor: UserActor, run: Run, now: Date): Promise<Outcome<null>> {
  const access = await archiveAccess(actor, run.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  const { papers, missing } = await papersOfEvent({ ...access, actor, now, locale: DEFAULT_LOCALE })
  const gathered: Gathered = { made: [], unmade: [], missing: missing.map(({ sentence }) => sentence) }
  for (const [done, paper] of papers.entries()) {
    const { count } = await db().archive.updateMany({
      where: run,
      data: { done, total: papers.length, beatAt: clock.now() },
    })
    if (count === 0) return accept(null)
    const file = await fileOf(paper)
    if (file) gathered.made.push({ ...paper, ...file })
    else gathered.unmade.push(paper)
  }
  return writeArchive(actor, run, access.event, gathered, now)
}
