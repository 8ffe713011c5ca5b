import QRCode from "qrcode"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { recordHandOut } from "@/lib/core/audit/store"
import { deadAmong } from "@/lib/core/directory/queries/deaths"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { receiptsFor } from "@/lib/core/notices/queries/receipts"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { namesBeside } from "@/lib/core/people/rules/display-names"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import { baseUrl } from "@/lib/platform/base-url"
import { wordsFor } from "@/lib/platform/messages"
import { type Linked, linkSheets, linksDocument } from "../rules/links"
import type { LinksInput } from "../schema/links"
import { CONTENT_TYPES, type PrintedFile, type PrintRefusal } from "./print"

/**
 * 专属链接 of the people a notice was for, to be handed out by delegation: slips with QR codes, or a workbook with the
 * addresses. Missing links are created. Refuses actors who may not issue links. The audit log has who took it, never a link.
 */
export async function handOutLinks(
  actor: UserActor,
  eventId: string,
  { notice, who, format }: LinksInput,
  { now, locale }: { now: Date; locale: Locale },
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const access = await eventFor(actor, eventId)
  const receipts = access && (await receiptsFor(actor, eventId, notice || null))
  if (!access || !receipts) return refuse({ code: "no_such_event" })
  if (!mayTakeFiles(actor)) return refuse({ code: "no_files" })
  // Without an address for phones no screen offers this file, and its links open only in the office's network.
  const origin = (await loadLinkAddress()) ?? baseUrl()
  const dead = await deadAmong(receipts.map((row) => row.participationId))
  const wanted = receipts.filter((row) => (who === "all" || row.reach === "none") && !dead.has(row.participationId))
  const ids = wanted.map((row) => row.participationId)
  const links = await linkTokensFor(actor, eventId, ids, { forSlips: format !== "xlsx" })
  if (!links.ok) return links
  if (wanted.length === 0) return refuse({ code: "nobody_left" })
  const addresses = new Map(links.value.map((link) => [link.participationId, `${origin}${link.path}`]))
  // A slip opens somebody's own page, so it must not go to a namesake.
  const names = namesBeside(await participantsOf(eventId), ({ groupName }) => groupName, assemblyOf(access.event))
  const people = wanted.map(
    (row): Linked => ({
      ...row,
      name: names.get(row.participationId) ?? row.name,
      address: addresses.get(row.participationId) ?? "",
    }),
  )
  const paper = { t: wordsFor(locale, "documents"), now, locale, author: actor.name, event: access.event }
  const title = paper.t("title.links", { event: access.event.shortTitle })
  const bytes =
    format === "xlsx"
      ? await aside("writeWorkbook", linkSheets(people, paper), { title, author: actor.name })
      : await aside("renderPdf", "links", linksDocument(people, await codesOf(people), title, paper), { tags: false })
  await recordHandOut(actor, {
    eventId,
    action: "notice.links",
    subject: { kind: "event", id: eventId, title: access.event.shortTitle },
    people: ids,
    version: null,
    facts: { format },
  })
  return accept({ bytes, fileName: `${title}.${format}`, contentType: CONTENT_TYPES[format] })
}

async function codesOf(people: readonly Linked[]): Promise<Map<string, string>> {
  const codes = new Map<string, string>()
  for (const { address } of people) codes.set(address, await QRCode.toString(address, { type: "svg", margin: 0 }))
  return codes
}
