import type { Say } from "next-intl"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import { clockText } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officialDay, officialDays, officialMonth } from "@/lib/kernel/official/dates"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportBlock, ReportPaper, ReportTable } from "@/lib/session/documents/schema/report"
import type { StopCard } from "../schema/phone"
import type { Round, Team, WishLine } from "../schema/round"
import { TEXT_FIELDS, TRANSPORT_TICKS, type Veteran } from "../schema/veteran"
import { countWords } from "./calls"
import { carWords, dayWords, resultWords, spouseWords, stageWords, stopWhenWords, transportWords } from "./day-words"
import { apartFrom, type RoundFacts, type RoundLine, type Tally, tallyOf } from "./lines"
import { teamCarWords } from "./team-car"
import { goneWords, rideWords, stateWords } from "./words"

export type PaperWords = { readonly t: Say<"veterans">; readonly locale: Locale }
type Column = readonly [header: string, width: number, filled?: "byHand"]

const lines = (...parts: readonly (string | false | null | undefined)[]): string => parts.filter(Boolean).join("\n")

const diedText = (day: string, { t, locale }: PaperWords): string => t("roll.diedOn", { day: officialDay(day, locale) })

function routeTable(round: Round, cards: readonly StopCard[], { t, locale }: PaperWords): ReportTable {
  const isCheckUp = round.kind === "checkUp"
  const columns: Column[] = [
    [t("stop.number"), 3],
    [t(isCheckUp ? "stop.arrival" : "stop.about"), 5],
    [t("fields.name"), 8],
    [t("paper.addressAndPhone"), 15],
    [t("fields.wishes"), 15],
    [t(isCheckUp ? "ride.title" : "fields.bring"), isCheckUp ? 15 : 9],
    [t("stop.result"), 8, "byHand"],
  ]
  const rows = cards.map((card) => {
    const { number, minute, name, address, phone, wishes, household, lastWish, bring, cars, result, way, needs } = card
    return [
      number,
      minute === null ? "" : clockText(minute),
      lines(name, spouseWords(card, t)),
      lines(address, phone),
      lines(wishes, household, lastWish && t("phone.lastWish", { text: lastWish.text, done: String(lastWish.done) })),
      isCheckUp
        ? lines(
            listed(transportWords(needs, t), locale),
            ...(cars ? carWords(cars, way, result, t) : [t("ride.ownWay")]),
          )
        : listed(bring, locale),
      result && resultWords(result, isCheckUp, t),
    ]
  })
  return reportTable("", columns, rows)
}

/** 走访路线单: a page for each team and day. It is made of cards, and so holds nothing else of a veteran. */
export function routesPaper(
  round: Round,
  routes: readonly { team: Team; cards: readonly StopCard[] }[],
  words: PaperWords,
): ReportPaper {
  const { t, locale } = words
  const pages = routes.flatMap(({ team, cards }) =>
    [...groupedBy(cards, ({ day }) => day)].map(([day, ofDay]) => ({ team, day, ofDay })),
  )
  const blocks = pages.flatMap(({ team, day, ofDay }, index): ReportBlock[] => {
    const due = ofDay.filter(({ result }) => result !== "notMet")
    const count = ofDay.length - due.length
    const putOff = count > 0 && t("paper.putOff", { count, checkUp: String(round.kind === "checkUp") })
    const heading = [index > 0 && round.title, team.name, dayWords(day, locale), countWords(round, due, t), putOff]
    const facts = [
      [t("team.leader"), team.leader ? `${team.leader.name} ${team.leader.phone}` : t("team.nobody")],
      [t("team.others"), team.others],
      [t("teamCar.title"), teamCarWords(ofDay[0]?.teamCar, t)],
      [t("round.destination"), round.destination],
      [t("round.bring"), round.kind === "checkUp" ? round.bring : ""],
    ] as const
    return [
      { kind: index === 0 ? "heading" : "page", text: heading.filter(Boolean).join(" · ") },
      { kind: "facts", rows: facts.filter(([, value]) => value !== "") },
      {
        ...routeTable(round, ofDay, words),
        continued: t("paper.continued", { team: team.name, day: dayWords(day, locale) }),
      },
    ]
  })
  return { title: t("paper.routes", { title: round.title }), subtitle: t("paper.keepSafe"), landscape: true, blocks }
}

/** Everybody of a round with their state, and apart those who have died or left. */
export function roundPaper(facts: RoundFacts, roll: readonly RoundLine[], { t, locale }: PaperWords): ReportPaper {
  const { round, today } = facts
  const isCheckUp = round.kind === "checkUp"
  const columns: Column[] = [
    [t("fields.name"), 6],
    [t("stop.state"), 8],
    [t("stop.when"), 11],
    [t("team.title"), 5],
    [t("team.leader"), 7],
    [t("fields.address"), 14],
    ...(isCheckUp ? [[t("ride.title"), 15] as const] : []),
    [t("stop.note"), 10],
  ]
  const rows = roll.map((line) => {
    const { veteran, stop, team, address } = line
    return [
      lines(veteran.name, veteran.diedOn && diedText(veteran.diedOn, { t, locale })),
      lines(
        stateWords(round, line.state, t),
        line.why && t(`why.${line.why}`),
        !round.closed && line.way && line.stage !== "off" && stageWords(line.way, stop.result, t),
      ),
      stopWhenWords(line, locale),
      team?.name ?? "",
      team?.leader?.name ?? "",
      address,
      ...(isCheckUp ? [lines(...rideWords(round, line, t))] : []),
      lines(stop.note, stop.resultBy && t("stop.by", { name: stop.resultBy })),
    ]
  })
  const apart = apartFrom(facts).map(({ veteran }) => [
    veteran.name,
    veteran.diedOn ? diedText(veteran.diedOn, { t, locale }) : goneWords(veteran, today, t),
  ])
  const apartTable = reportTable(
    t("round.apart"),
    [
      [t("fields.name"), 6],
      [t("stop.state"), 20],
    ],
    apart,
  )
  const sum = t("round.sum", { ...tallyOf(roll), checkUp: String(isCheckUp) })
  return {
    title: round.title,
    subtitle: `${officialDays(round.fromDay, round.untilDay, locale)} · ${sum}`,
    landscape: true,
    blocks: [reportTable("", columns, rows), ...(apart.length > 0 ? [apartTable] : [])],
  }
}

/** A birth may be known only by its year or month, and is printed without its day. */
function bornText(bornOn: string, { t, locale }: PaperWords): string {
  if (/^\d{4}$/.test(bornOn)) return t("paper.bornIn", { year: bornOn })
  return /^\d{4}-\d\d(-\d\d)?$/.test(bornOn) ? officialMonth(bornOn.slice(0, 7), locale) : bornOn
}

/** The roll. As a workbook it has every column that the import reads, except the health remarks. */
export function rollPaper(veterans: readonly Veteran[], whole: boolean, { t, locale }: PaperWords): ReportPaper {
  const fields = whole
    ? (["post", "bornOn", ...TEXT_FIELDS] as const)
    : (["post", "bornOn", "address", "spouse", "wishes"] as const)
  const further = whole
    ? [
        {
          header: t("fields.retirement"),
          cell: ({ retirement }: Veteran) => retirement && t(`retirements.${retirement}`),
        },
        { header: t("fields.sex"), cell: ({ sex }: Veteran) => (sex ? t(`sexes.${sex}`) : "") },
        { header: t("fields.unit"), cell: ({ unit }: Veteran) => unit },
        ...keptForExport(veterans),
        ...TRANSPORT_TICKS.filter((field) => veterans.some((veteran) => veteran[field])).map((field) => ({
          header: t(`fields.${field}`),
          cell: (veteran: Veteran) => (veteran[field] ? "√" : ""),
        })),
        ...(veterans.some(({ doorMinutes }) => doorMinutes > 0)
          ? [{ header: t("fields.doorMinutes"), cell: ({ doorMinutes }: Veteran) => doorMinutes || "" }]
          : []),
      ]
    : []
  const width = (field: string): number =>
    ["post", "address", "household", "wishes", "remark"].includes(field) ? 16 : 8
  const columns: Column[] = [
    [t("fields.name"), 6],
    [t("fields.standing"), 6],
    [t("fields.phone"), 8],
    ...fields.map((field): Column => [t(`fields.${field}`), width(field)]),
    ...further.map(({ header }): Column => [header, 7]),
  ]
  const rows = veterans.map((veteran) => [
    veteran.name,
    t(`standings.${veteran.standing}`),
    veteran.phone,
    ...fields.map((field) => (field === "bornOn" && !whole ? bornText(veteran.bornOn, { t, locale }) : veteran[field])),
    ...further.map(({ cell }) => cell(veteran)),
  ])
  return {
    title: t("paper.roll"),
    subtitle: `${t("paper.people", { count: rows.length })} · ${t("paper.keepSafe")}`,
    landscape: true,
    blocks: [reportTable("", columns, rows)],
  }
}

/** `isWorkbook`: programs read its sheet and its headings by their names, so those stay. */
export function roundsPaper(
  rounds: readonly { round: Round; tally: Tally }[],
  { t, locale }: PaperWords,
  isWorkbook = false,
): ReportPaper {
  const done = isWorkbook ? t("states.visited", { checkUp: "false" }) : t("round.done")
  const headings = [t("round.kind"), t("round.days"), t("stop.state"), t("round.roll"), done]
  const columns = [t("round.name"), ...headings, t("states.arranged"), t("states.declined"), t("states.missing")]
  const rows = rounds.map(({ round, tally: { roll, visited, arranged, declined, missing } }) => {
    const head = [
      round.title,
      t(`kinds.${round.kind}`),
      officialDays(round.fromDay, round.untilDay, locale),
      t(round.closed ? "round.isClosed" : "round.isOpen"),
    ]
    return [...head, roll, visited, arranged, declined, missing]
  })
  const table = reportTable(
    "",
    columns.map((header, at): Column => [header, [16, 7, 18, 5][at] ?? 4.5]),
    rows,
  )
  return { title: t(isWorkbook ? "parts.rounds" : "paper.rounds"), subtitle: "", landscape: true, blocks: [table] }
}

export function wishesPaper(
  wishes: readonly WishLine[],
  { t, locale }: PaperWords,
  today: string,
  isWorkbook = false,
): ReportPaper {
  const columns: Column[] = [
    [t("fields.name"), 8],
    [t("wish.text"), 20],
    [t("wish.owner"), 6],
    [t("wish.due"), 8],
    [t("stop.state"), 5],
    [t("wish.result"), 16],
    [t(isWorkbook ? "round.name" : "paper.source"), 12],
  ]
  const rows = wishes.map(({ name, diedOn, text, owner, dueDay, done, result, roundTitle }) => {
    return [
      lines(name, diedOn && diedText(diedOn, { t, locale })),
      text,
      owner?.name ?? "",
      dueDay,
      t(done ? "wish.isDone" : dueDay < today ? "wish.isLate" : "wish.isOpen"),
      result,
      roundTitle,
    ]
  })
  const subtitle = t("paper.asOf", { day: officialDay(today, locale) })
  return {
    title: t(isWorkbook ? "parts.wishes" : "paper.wishes"),
    subtitle,
    landscape: true,
    blocks: [reportTable("", columns, rows)],
  }
}
