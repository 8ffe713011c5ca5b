import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { clauses, listed, phrases } from "@/lib/kernel/listed"
import { yuanText } from "@/lib/kernel/money"
import { officialClock, officialDays } from "@/lib/kernel/official/dates"
import { shortDay } from "@/lib/kernel/zoned"
import { fenIn, officeFenOf } from "@/lib/logistics/costs/rules/sums"
import { faresDifferText } from "@/lib/logistics/costs/rules/words"
import { COST_PARTS } from "@/lib/logistics/costs/schema"
import { capitalsFact, linesTable, signedText } from "@/lib/logistics/costs/store/papers"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportTable } from "@/lib/session/documents/schema/report"
import { findingText, letterText, rideWords } from "../queries/words"
import { approvedScope, decisionWords, outgrewApproval } from "../rules/approval"
import { headsAt } from "../rules/meals"
import { namesInColumn, namesOf } from "../rules/words"
import type { VisitPerson, VisitStop } from "../schema"
import { arrangementSheets, mealsTable, opinionsTable, peopleTable, type VisitPaperSource } from "./tables"

type Fact = readonly [label: string, value: string]

/** So many people are named in a sentence, which saves the page that their table would take. */
const NAMED_IN_LINE = 12

const factsOf = (rows: readonly Fact[]): ReportBlock[] => {
  const filled = rows.filter(([, value]) => value !== "")
  return filled.length > 0 ? [{ kind: "facts", rows: filled }] : []
}
const unlessEmpty = (tables: readonly ReportTable[]): ReportTable[] => tables.filter(({ rows }) => rows.length > 0)
const yuan = (fen: number, { costs, locale }: VisitPaperSource): string =>
  costs.t("yuan", { amount: yuanText(fen, locale, { withFen: true }) })

/** "顾明远（副主任）、叶文清（主任）". A unit is named where it is not the visiting one. */
function peopleText(people: readonly VisitPerson[], { visit, t, locale }: VisitPaperSource): string {
  const named = people.map(({ name, unit, post }) => {
    const role = [unit === visit.unit ? "" : unit, post].join(" ").trim()
    return role ? t("people.withPost", { name, post: role }) : name
  })
  return people.length > 0 ? t("people.inLine", { names: listed(named, locale), count: people.length }) : ""
}

/** Who comes, when and why, and who goes with them. The guests' own copy leaves out what only the office needs. */
function headBlocks(paper: "plan" | "guests" | "approval" | "list", source: VisitPaperSource): ReportBlock[] {
  const { event, visit, t, locale, costs } = source
  const sides = [
    { title: t(`visitors.${visit.kind}`), people: visit.visitors },
    { title: t("hosts"), people: paper === "list" ? [] : visit.hosts },
  ]
  const inTables = sides.filter(({ people }) => costs.isWorkbook || people.length > NAMED_IN_LINE)
  const ofOffice: Fact[] = [
    [t("letter.title"), visit.kind === "reception" ? letterText(visit.letter, t, locale) : ""],
    [t("contact"), paper === "list" ? "" : visit.contact],
  ]
  return [
    ...factsOf([
      [t(`hostOffice.${visit.kind}`), source.officeName],
      [t(`unit.${visit.kind}`), visit.unit],
      [t("days"), officialDays(event.startsOn, event.endsOn, locale)],
      [t("purpose"), visit.purpose],
      ...sides
        .filter((side) => !inTables.includes(side))
        .map(({ title, people }): Fact => [title, peopleText(people, source)]),
      ...(paper === "guests" ? [] : ofOffice),
      [t(paper === "guests" ? "liaison" : "handler"), visit.handlerName],
    ]),
    ...unlessEmpty(inTables.map(({ title, people }) => peopleTable(title, people, t))),
  ]
}

/** A line for each request for a car. `priced`: also says that it has none yet. */
function ridesFact({ event, requests, seesPhones, t, locale }: VisitPaperSource, priced: boolean): Fact {
  const rides = requests.map((request) => {
    const { time, route, heads, car } = rideWords(request, seesPhones, event.zone, locale)
    return phrases(
      [time, route, t("people.count", { count: heads }), priced || request.rides.length > 0 ? car : ""],
      locale,
    )
  })
  return [t("rides.title"), rides.join("\n")]
}

/** A sum that is put up for approval. The fares are no part of it, and the sum of the side that pays them says so. */
function askedYuan(side: "office" | "guests", fen: number, source: VisitPaperSource): string {
  const { visit, requests, t } = source
  const paysFares = (visit.kind === "reception") === (side === "guests") && requests.length + visit.trips.length > 0
  return paysFares ? t("approval.withoutFares", { amount: yuan(fen, source) }) : yuan(fen, source)
}

/** The programme with its meals, and a line each for rooms and cars. `priced`: with prices, notes and what is not yet arranged. */
function arrangementBlocks(source: VisitPaperSource, priced: boolean): ReportBlock[] {
  const { event, visit, t, locale, costs } = source
  if (costs.isWorkbook && priced) return unlessEmpty(arrangementSheets(source))
  const mealText = ({ meal, ...stop }: VisitStop): string => {
    if (!meal || !priced) return ""
    const payer = t(visit.kind === "inspection" ? "meals.ofOffice" : meal.working ? "meals.working" : "meals.charged")
    const summary = t("meals.summary", { count: headsAt(visit, { ...stop, meal }), price: yuan(meal.priceFen, source) })
    return phrases([payer, summary, meal.extra > 0 ? t("meals.ofThemStaff", { count: meal.extra }) : ""], locale)
  }
  const clock = (at: number): string => officialClock(fromMinutes(at), event.zone)
  const programme = reportTable(
    t("programme.title"),
    [
      [t("time"), 12],
      [t("programme.what"), 17],
      [t("place"), 10],
      [t(`attendees.${visit.kind}`), 14],
    ],
    visit.stops.map((stop) => [
      `${shortDay(fromMinutes(stop.from), event.zone, locale)} ${clock(stop.from)}–${clock(stop.to)}`,
      [stop.title, mealText(stop), priced ? stop.note : ""].filter(Boolean).join("\n"),
      stop.place,
      namesInColumn(stop.attendees, locale),
    ]),
  )
  const stays = groupedBy(visit.stays, ({ hotel, room, arrivesOn, leavesOn }) =>
    phrases(
      [
        hotel.name,
        officialDays(arrivesOn, leavesOn, locale),
        priced ? t("rooms.priced", { price: yuan(room.priceFen, source) }) : "",
      ],
      locale,
    ),
  )
  const rooms = [...stays].map(([terms, same]) => {
    const numbers = [...groupedBy(same, ({ room }) => room.number)].map(([number, mates]) => {
      const guests = visit.visitors.filter(({ id }) => mates.some(({ participationId }) => participationId === id))
      return t("people.withPost", { name: number, post: namesOf(guests, locale) })
    })
    return phrases([terms, listed(numbers, locale)], locale)
  })
  const paysOwn = priced && visit.kind === "reception" && rooms.length > 0
  return [
    ...unlessEmpty([programme]),
    ...factsOf([
      [t("rooms.titles.inspection"), clauses([...rooms, paysOwn ? t("rooms.paidByGuests") : ""], locale)],
      ridesFact(source, priced),
    ]),
  ]
}

/** Who approved how many people and which sum. "" without an approval. */
function approvedText(source: VisitPaperSource): string {
  const { event, visit, t, locale } = source
  const { approval } = visit
  if (approval?.state !== "approved") return ""
  const scope = t("approval.scope", {
    visitors: approval.visitors,
    amount: askedYuan("office", approval.officeFen, source),
  })
  return t("approval.withScope", {
    decision: t("approval.approvedBy", decisionWords(approval, event, locale)),
    scope,
  })
}

/**
 * 审批单. One that is approved shows no other sum than the approved one. A visit that has outgrown its approval gets a new form,
 * which names the earlier approval at its head and has no decision above its signatures.
 */
function approvalBlocks(source: VisitPaperSource): ReportBlock[] {
  const { event, visit, findings, settlement, t, locale, costs } = source
  const { approval } = visit
  const isOutgrown = outgrewApproval(visit)
  const { officeFen } = approvedScope(visit)
  const hasShrunk = approval?.state === "approved" && !isOutgrown && approval.officeFen !== officeFen
  const lines = visit.lines.filter(({ kind, part }) => kind !== "trips" && part !== "collected")
  const remarks = reportTable(
    t("findings.title"),
    [
      [t("findings.what"), 3],
      [t("findings.reason"), 2],
    ],
    findings
      .filter(({ code }) => !["visit_not_approved", "guests_owe", "visit_outgrew_approval"].includes(code))
      .map((finding) => [
        findingText(finding, event.zone, locale),
        finding.waived ? t("people.withPost", { name: finding.waived.reason, post: finding.waived.userName }) : "",
      ]),
  )
  const decision =
    approval?.state === "returned"
      ? t("approval.returnedBy", decisionWords(approval, event, locale))
      : approvedText(source)
  const decided: Fact[] = [
    [t("approval.title"), decision],
    [t("approval.opinion"), approval?.opinion ?? ""],
  ]
  const asked: Fact[] = [
    [t("costs.office"), askedYuan("office", officeFen, source)],
    capitalsFact(t("costs.office"), officeFen, costs.t),
    [t("costs.guests"), visit.kind === "reception" ? askedYuan("guests", fenIn(lines, ["guests"]), source) : ""],
  ]
  const isCorrected = settlement?.lines.some(({ kind, part }) => kind === "correction" && part !== "collected")
  return [
    ...(isOutgrown ? [{ kind: "text", text: t("approval.outgrown", { earlier: decision }) } as const] : []),
    ...headBlocks("approval", source),
    ...(hasShrunk ? [] : unlessEmpty([mealsTable(source), linesTable(lines, COST_PARTS, costs)])),
    ...unlessEmpty([remarks]),
    ...factsOf([
      ridesFact(source, false),
      ...(hasShrunk ? [[t("costs.title"), t("approval.shrunk")] as const] : asked),
      [costs.t("note"), isCorrected ? t("approval.corrected") : ""],
      ...(isOutgrown ? [] : decided),
    ]),
    ...(costs.isWorkbook ? [] : [opinionsTable(source)]),
    { kind: "signatures", labels: [t("signs.handler")] },
  ]
}

function listBlocks(source: VisitPaperSource): ReportBlock[] {
  const { event, visit, settlement, t, locale, costs } = source
  const { lines } = settlement ?? visit
  const sumOf = (key: "office" | "guests" | "collected" | "overpaid" | "owed", fen: number): string =>
    `${t(`costs.${key}`)} ${yuan(fen, source)}`
  const ofGuests = [
    sumOf("guests", fenIn(lines, ["guests"])),
    sumOf("collected", fenIn(lines, ["collected"])),
    sumOf(visit.owedFen < 0 ? "overpaid" : "owed", Math.abs(visit.owedFen)),
  ]
  const sums = [sumOf("office", officeFenOf(lines)), visit.kind === "reception" ? phrases(ofGuests, locale) : ""]
  // The list goes to the accounts, and the notes on the programme are the office's own.
  const stops = visit.stops.map((stop) => ({ ...stop, note: "" }))
  return [
    ...headBlocks("list", source),
    ...arrangementBlocks({ ...source, visit: { ...visit, stops } }, true),
    ...unlessEmpty([linesTable(lines, COST_PARTS, costs)]),
    ...factsOf([
      [t("costs.total"), clauses(sums, locale)],
      capitalsFact(t("costs.office"), officeFenOf(lines), costs.t),
      [t("approval.title"), !settlement && outgrewApproval(visit) ? "" : approvedText(source)],
      [t("states.settled"), settlement ? signedText(settlement, event.zone, costs) : ""],
      [costs.t("fares.title"), faresDifferText(source.faresDifferFen, costs.t, locale)],
      [costs.t("note"), settlement?.note ?? ""],
    ]),
    { kind: "signatures", labels: [t("signs.handler"), t("signs.leader")] },
  ]
}

/** The blocks of each paper of a visit. */
export const VISIT_BLOCKS = {
  plan: (source: VisitPaperSource): ReportBlock[] => [
    ...headBlocks("plan", source),
    ...arrangementBlocks(source, true),
  ],
  guests: (source: VisitPaperSource): ReportBlock[] => [
    ...headBlocks("guests", source),
    ...arrangementBlocks(source, false),
  ],
  approval: approvalBlocks,
  list: listBlocks,
}
