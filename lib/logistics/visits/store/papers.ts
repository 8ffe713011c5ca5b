import type { Say } from "next-intl"
import type { z } from "zod"
import { recordHandOut } from "@/lib/core/audit/store"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { yuanText } from "@/lib/kernel/money"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { fenIn, officeFenOf } from "@/lib/logistics/costs/rules/sums"
import { COST_PARTS } from "@/lib/logistics/costs/schema"
import { type CostWriter, costWriter, linesTable } from "@/lib/logistics/costs/store/papers"
import { wordsFor } from "@/lib/platform/messages"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportTable } from "@/lib/session/documents/schema/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { letterFileOf, type VisitPageData, visitFor } from "../queries/visit"
import { findingText, letterText, rideWords } from "../queries/words"
import { decisionWords, outgrewApproval } from "../rules/approval"
import { headsAt, mealsAmong } from "../rules/meals"
import { daysText, namesOf, stopTime } from "../rules/words"
import type { VisitPerson } from "../schema"
import type { visitPaperInput } from "../schema/inputs"

type Paper = VisitPageData & { t: Say<"visits">; locale: Locale; costs: CostWriter }
type Fact = readonly [label: string, value: string]

const factsOf = (rows: readonly Fact[]): ReportBlock => ({
  kind: "facts",
  rows: rows.filter(([, value]) => value !== ""),
})
const unlessEmpty = (tables: readonly ReportTable[]): ReportTable[] => tables.filter(({ rows }) => rows.length > 0)

function headFacts({ event, visit, t, locale }: Paper): Fact[] {
  const [chief] = visit.visitors
  const party =
    chief && t("party", { chief: [chief.name, chief.post].filter(Boolean).join(" "), count: visit.visitors.length })
  return [
    [t(`unit.${visit.kind}`), visit.unit],
    [t(`visitors.${visit.kind}`), party ?? ""],
    [t("days"), daysText(event, locale)],
    [t("purpose"), visit.purpose],
    [t("letter.title"), visit.kind === "reception" ? letterText(visit.letter, t) : ""],
    [t("contact"), visit.contact],
    [t("handler"), visit.handlerName],
  ]
}

const peopleTable = (title: string, people: readonly VisitPerson[], t: Say<"visits">): ReportTable =>
  reportTable(
    title,
    [
      [t("people.number"), 3],
      [t("people.name"), 7],
      [t("people.unit"), 17],
      [t("people.post"), 15],
    ],
    people.map(({ name, unit, post }, index) => [index + 1, name, unit, post]),
  )

const programmeTable = ({ event, visit, t, locale }: Paper): ReportTable =>
  reportTable(
    t("programme.title"),
    [
      [t("time"), 9],
      [t("programme.what"), 15],
      [t("place"), 10],
      [t(`attendees.${visit.kind}`), 12],
    ],
    visit.stops.map((stop) => [
      stopTime(stop, event.zone, locale),
      [stop.title, stop.note].filter(Boolean).join("\n"),
      stop.place,
      namesOf(stop.attendees, locale),
    ]),
  )

const mealsTable = ({ event, visit, t, locale, costs }: Paper): ReportTable =>
  reportTable(
    t("meals.title"),
    [
      [t("time"), 9],
      [t("programme.what"), 10],
      [t("meals.heads"), 5],
      [t(`atTable.${visit.kind}`), 11],
      [t("meals.price"), 7],
      [t("meals.paidBy"), 8],
    ],
    mealsAmong(visit.stops).map((stop) => [
      stopTime(stop, event.zone, locale),
      [stop.title, stop.place].filter(Boolean).join("\n"),
      headsAt(visit, stop),
      [namesOf(stop.attendees, locale), stop.meal.extra > 0 && t("meals.withStaff", { count: stop.meal.extra })]
        .filter(Boolean)
        .join("\n"),
      costs.money(stop.meal.priceFen),
      t(visit.kind === "inspection" ? "meals.ofOffice" : stop.meal.working ? "meals.working" : "meals.charged"),
    ]),
  )

const roomsTable = ({ visit, t, costs }: Paper): ReportTable =>
  reportTable(
    t(`rooms.titles.${visit.kind}`),
    [
      [t("people.name"), 7],
      [t("rooms.hotel"), 12],
      [t("rooms.room"), 6],
      [t("rooms.arrivesOn"), 8],
      [t("rooms.leavesOn"), 8],
      [t("rooms.price"), 9],
    ],
    visit.visitors.flatMap(({ id, name }) =>
      visit.stays
        .filter(({ participationId }) => participationId === id)
        .map(({ hotel, room, arrivesOn, leavesOn }) => [
          name,
          hotel.name,
          room.number,
          arrivesOn,
          leavesOn,
          costs.money(room.priceFen),
        ]),
    ),
  )

const ridesTable = ({ event, requests, seesPhones, t, locale }: Paper): ReportTable =>
  reportTable(
    t("rides.title"),
    [
      [t("time"), 9],
      [t("rides.route"), 16],
      [t("rides.heads"), 5],
      [t("rides.car"), 16],
    ],
    requests
      .map((request) => rideWords(request, seesPhones, event.zone, locale))
      .map(({ time, route, heads, car }) => [time, route, heads, car]),
  )

function costBlocks({ visit, settlement, t, locale, costs }: Paper): ReportBlock[] {
  const { lines } = settlement ?? visit
  const yuan = (fen: number): string => costs.t("yuan", { amount: yuanText(fen, locale, { withFen: true }) })
  const ofGuests: Fact[] = [
    [t("costs.guests"), yuan(fenIn(lines, ["guests"]))],
    [t("costs.collected"), yuan(fenIn(lines, ["collected"]))],
    [t(visit.owedFen < 0 ? "costs.overpaid" : "costs.owed"), yuan(Math.abs(visit.owedFen))],
  ]
  return [
    ...unlessEmpty([linesTable(lines, COST_PARTS, costs)]),
    factsOf([[t("costs.office"), yuan(officeFenOf(lines))], ...(visit.kind === "reception" ? ofGuests : [])]),
  ]
}

function approvalBlocks(paper: Paper): ReportBlock[] {
  const { event, visit, findings, t, locale } = paper
  const { approval } = visit
  const remarks = findings
    .filter(({ code }) => code !== "visit_not_approved" && code !== "guests_owe")
    .map((finding) => [
      findingText(finding, event.zone, locale),
      finding.waived ? `${finding.waived.reason} · ${finding.waived.userName}` : "",
    ])
  const decided = approval?.decidedAt && decisionWords(approval, event.zone)
  return [
    factsOf([...headFacts(paper), [t("hosts"), namesOf(visit.hosts, locale)]]),
    ...unlessEmpty([mealsTable(paper)]),
    ...costBlocks(paper),
    ...unlessEmpty([
      reportTable(
        t("findings.title"),
        [
          [t("findings.what"), 3],
          [t("findings.reason"), 2],
        ],
        remarks,
      ),
    ]),
    factsOf([
      [
        t("approval.title"),
        decided ? t(approval.state === "approved" ? "approval.approvedBy" : "approval.returnedBy", decided) : "",
      ],
      [t("approval.opinion"), approval?.opinion ?? ""],
    ]),
    { kind: "signatures", labels: [t("signs.handler"), t("signs.department"), t("signs.office"), t("signs.leader")] },
  ]
}

function blocksOf(which: "plan" | "approval" | "list", paper: Paper): ReportBlock[] {
  const { visit, t } = paper
  if (which === "approval") return approvalBlocks(paper)
  const visitors = peopleTable(t(`visitors.${visit.kind}`), visit.visitors, t)
  const tables = [programmeTable(paper), mealsTable(paper), roomsTable(paper), ridesTable(paper)]
  if (which === "plan")
    return [factsOf(headFacts(paper)), ...unlessEmpty([visitors, peopleTable(t("hosts"), visit.hosts, t), ...tables])]
  return [
    factsOf(headFacts(paper)),
    ...unlessEmpty([visitors, ...tables]),
    ...costBlocks(paper),
    { kind: "signatures", labels: [t("signs.handler"), t("signs.leader")] },
  ]
}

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

/** 接待方案, 审批单, 接待清单, or the scan of the letter. Refusals: no_such_event, nothing_to_print. */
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
  const marks = {
    plan: isApproved || visit.state === "settled" ? "" : t("marks.unapproved"),
    approval: "",
    list: visit.state === "settled" ? "" : t("marks.unsettled"),
  }
  const report = {
    title: t(`papers.${visit.kind}.${paper}`),
    subtitle: event.title,
    blocks: blocksOf(paper, { ...pageData, t, locale, costs: costWriter(locale, format) }),
    mark: visit.state === "cancelled" ? t("states.cancelled") : marks[paper],
  }
  const people = [...visit.visitors, ...visit.hosts].map(({ id }) => id)
  return handOutReport(actor, event, { report, format, people }, when)
}
