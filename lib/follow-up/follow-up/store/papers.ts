import { recordHandOutOnce } from "@/lib/core/audit/store"
import { openOffice } from "@/lib/core/events/store/office"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { ReportPaper } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import type { LetterPaper } from "@/lib/session/letters/schema/paper"
import { letterFile } from "@/lib/session/letters/store/files"
import { pictureType } from "@/lib/session/tasks/rules/task"
import { mayReadFollowUp } from "../policy"
import { circularOf } from "../queries/circulars"
import { itemFor } from "../queries/items"
import { lastReports, ledgerOn } from "../queries/ledger"
import { digestFor } from "../queries/pages"
import { lampOf } from "../rules/lamp"
import { circularVersion } from "../rules/scan"
import { itemStateOf } from "../rules/standing"
import type { Party } from "../schema/item"
import type { LetterInput, ListInput } from "../schema/views"
import { circularLetter, noticeLetter, slipLetter } from "../templates/letters"
import { digestPaper, ledgerPaper, unitsPaper } from "../templates/lists"
import { actorOf } from "./books"

type Printed = Promise<Outcome<PrintedFile, PrintRefusal>>

/** The item that a notice, a slip or a file belongs to; "" for none. */
export async function itemOfPaper({ paper, id }: LetterInput): Promise<string> {
  if (paper === "notice") return id
  const where = paper === "file" ? { files: { some: { id } } } : { id }
  return (await db().followUpStep.findFirst({ where, select: { itemId: true } }))?.itemId ?? ""
}

/** Official papers are in the office's language, whatever the reader has chosen. A link reads only a circular that has gone out. */
async function letterOf(party: Party, input: LetterInput, now: Date): Promise<LetterPaper | null> {
  const { name, zone, ownDays } = await officeSettingsOf()
  const t = wordsFor(DEFAULT_LOCALE, "followUp")
  const issuer = name || t("paper.office")
  const wordsOn = (today: string) => ({ t, locale: DEFAULT_LOCALE, today, onPaper: true })
  if (input.paper === "circular") {
    const made = party.kind === "link" || mayReadFollowUp(party) ? await circularOf(input.id, now) : null
    if (!made || (party.kind === "link" && !made.circular.issuedAt)) return null
    return circularLetter(made, { issuer, day: dayOf(made.circular.issuedAt ?? now, zone) }, wordsOn(made.ledger.day))
  }
  const { item } = (await itemFor(party, await itemOfPaper(input))) ?? {}
  if (!item) return null
  if (input.paper === "notice") return noticeLetter(item, issuer, wordsOn(item.handedOn))
  const until = item.steps.slice(0, item.steps.findIndex(({ id }) => id === input.id) + 1)
  const step = until.at(-1)
  if (step?.kind !== "urge") return null
  const then = { ...item, ...itemStateOf(until) }
  const count = until.filter(({ kind }) => kind === "urge").length
  return slipLetter(then, { step, count, lamp: lampOf(then, step.day, ownDays) }, issuer, wordsOn(step.day))
}

/** Pictures are shown. Any other file is only saved. */
async function evidenceOf(party: Party, input: LetterInput): Promise<PrintedFile | null> {
  const file =
    (await itemFor(party, await itemOfPaper(input))) &&
    (await db().followUpFile.findUnique({ where: { id: input.id } }))
  return (
    file && {
      bytes: Buffer.from(file.bytes),
      fileName: file.name,
      contentType: pictureType(file.bytes) ?? "application/octet-stream",
    }
  )
}

/** A notice, a slip, a circular or a file of evidence, recorded once an hour. Refuses nothing_to_print. */
export async function printItemPaper(party: Party, input: LetterInput, { now }: Pick<PrintMoment, "now">): Printed {
  const paper = input.paper === "file" ? null : await letterOf(party, input, now)
  const circular =
    paper && input.paper === "circular" ? await db().followUpCircular.findUnique({ where: { month: input.id } }) : null
  const signed = circular && circularVersion(circular)
  const file =
    input.paper === "file"
      ? await evidenceOf(party, input)
      : paper && (await letterFile("", input.format, paper, signed))
  if (!file) return refuse({ code: "nothing_to_print" })
  const subject = { kind: "file", id: input.id, title: file.fileName }
  await recordHandOutOnce(
    actorOf(party),
    { action: "file.download", subject, people: [], content: paper ?? file.fileName, version: null },
    now,
  )
  return accept(file)
}

async function listOf(actor: Actor, input: ListInput, { now, locale }: PrintMoment): Promise<ReportPaper | null> {
  const wordsOn = (today: string) => ({
    t: wordsFor(locale, "followUp"),
    locale,
    today,
    onPaper: input.format !== "xlsx",
  })
  if (input.paper === "digest") {
    const digest = await digestFor(actor, input.leader, now)
    return digest && digest.lines.length > 0 ? digestPaper(digest, wordsOn(digest.day)) : null
  }
  const asSheet = input.format === "xlsx"
  const ledger = await ledgerOn(
    db(),
    { day: input.day, scope: input.paper === "ledger" && asSheet ? input.scope : "year" },
    now,
  )
  if (input.paper === "units") return unitsPaper(ledger, wordsOn(ledger.day))
  return ledgerPaper(
    ledger,
    await lastReports(
      db(),
      ledger.lines.map(({ id }) => id),
      input.day,
    ),
    asSheet,
    wordsOn(ledger.day),
  )
}

/** The ledger, the units' rates or a leader's digest, as PDF or workbook. Refusals: not_allowed, nothing_to_print. */
export async function printFollowUpList(actor: Actor, input: ListInput, when: PrintMoment): Printed {
  if (!mayReadFollowUp(actor)) return refuse({ code: "not_allowed" })
  const report = await listOf(actor, input, when)
  if (!report) return refuse({ code: "nothing_to_print" })
  const { zone } = await officeSettingsOf()
  return handOutReport(actor, { id: await openOffice(), zone }, { report, people: [], format: input.format }, when)
}
