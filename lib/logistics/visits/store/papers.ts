import type { z } from "zod"
import { recordHandOut } from "@/lib/core/audit/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { costWriter } from "@/lib/logistics/costs/store/papers"
import { wordsFor } from "@/lib/platform/messages"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { handlerToRing } from "../queries/handler"
import { letterFileOf, type VisitPageData, visitFor } from "../queries/visit"
import { visitGaps } from "../queries/words"
import { outgrewApproval } from "../rules/approval"
import type { visitPaperInput } from "../schema/inputs"
import { VISIT_BLOCKS } from "../templates/papers"

async function handOutLetter(
  actor: UserActor,
  { event, visit }: VisitPageData,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const letter = await letterFileOf(event.id)
  if (!letter?.file) return refuse({ code: "nothing_to_print" })
  const { file, fileName } = letter
  const subject = { kind: "document", id: event.id, title: fileName }
  const people = visit.visitors.map(({ id }) => id)
  await recordHandOut(actor, { eventId: event.id, action: "document.print", subject, people, version: null })
  return accept({ bytes: Buffer.from(file), fileName, contentType: "application/octet-stream" })
}

/** 接待方案, the guests' copy of it, 审批单, 接待清单, or the scan of the letter. Refusals: no_such_event, nothing_to_print. */
export async function printVisit(
  actor: UserActor,
  { eventId, paper, format }: z.output<typeof visitPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const pageData = await visitFor(actor, eventId, when.now)
  if (!pageData) return refuse({ code: "no_such_event" })
  if (paper === "letter") return handOutLetter(actor, pageData)
  const { event, visit } = pageData
  const { locale } = when
  const t = wordsFor(locale, "visits")
  const isApproved = visit.approval?.state === "approved" && !outgrewApproval(visit)
  const ofPlan = isApproved || visit.state === "settled" ? "" : t("marks.unapproved")
  const marks = {
    plan: ofPlan,
    guests: ofPlan,
    approval: "",
    list: visit.state === "settled" ? "" : t("marks.unsettled"),
  }
  const { name: officeName } = await officeSettingsOf()
  const liaison = paper === "guests" ? handlerToRing(event, visit.handlerName) : visit.handlerName
  const shown = { ...visit, handlerName: liaison ?? visit.handlerName }
  const noPhone =
    liaison !== null ? [] : [{ sentence: t("noLiaisonPhone", { name: visit.handlerName }), href: "/directory" }]
  const report = {
    title: t(`papers.${visit.kind}.${paper}`),
    subtitle: event.title,
    blocks: VISIT_BLOCKS[paper]({
      ...pageData,
      visit: shown,
      t,
      locale,
      officeName,
      costs: costWriter(locale, format),
    }),
    gaps:
      paper === "list" && visit.state !== "settled" ? visitGaps(eventId, visit, pageData.requests, locale) : noPhone,
    mark: visit.state === "cancelled" ? t("states.cancelled") : marks[paper],
  }
  const people = [...visit.visitors, ...visit.hosts].map(({ id }) => id)
  return handOutReport(actor, event, { report, format, people }, when)
}
