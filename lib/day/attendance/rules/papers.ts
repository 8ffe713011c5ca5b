import type { Say } from "next-intl"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officialClock, officialDateAndClock } from "@/lib/kernel/official/dates"
import type { Zone } from "@/lib/kernel/zoned"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { ReportPaper, ReportTable } from "@/lib/session/documents/schema/report"
import type { HeadFigures } from "../schema/head-count"
import type { LogEntry, Roll } from "../schema/register"
import { replay } from "./fold"
import { neededFor } from "./quorum"
import { isUndecided, type MeetingReceipt, mismatchesOf } from "./reconcile"
import { chairSentence, headFigures, type RollLine } from "./tally"
import { assemblyIn, entryTime, groupText, rollSeatText, standingText } from "./words"

export type RegisterWords = { readonly t: Say<"attendance">; readonly common: Say<"register">; readonly locale: Locale }
export type FrozenCount = {
  readonly id: string
  readonly number: number
  readonly at: Date
  readonly byName: string
  readonly versionNumber: number
  readonly figures: HeadFigures
  /** The number of the newest entry that was counted, and the doors that were not connected. */
  readonly lastEntry: number
  readonly silentDoors: readonly string[]
}
/** A line of the register with the person's receipt, and what was noted with their entries. */
export type BookLine = RollLine & { readonly receipt: MeetingReceipt; readonly notes: readonly string[] }

const FIGURES = ["due", "came", "excused", "missing", "late", "out", "inside"] as const

const groupTable = (roll: Roll, { groups, tally }: HeadFigures, { t, common }: RegisterWords): ReportTable =>
  reportTable(
    t("paper.byGroup", assemblyIn(roll)),
    [[t("column.group", assemblyIn(roll)), 14], ...FIGURES.map((figure) => [t(`figure.${figure}`), 5] as const)],
    [...groups, { name: t("paper.total"), tally }].map((group) => [
      group.name || common("noGroup", assemblyIn(roll)),
      ...FIGURES.map((figure) => group.tally[figure]),
    ]),
  )

/** What stands below the title of a meeting's papers. */
export const rollSubtitle = ({ eventTitle, title, startsAt, zone }: Roll, locale: Locale): string =>
  `${eventTitle}\n${title === eventTitle ? "" : `${title} · `}${officialDateAndClock(new Date(startsAt), zone, locale)}`

/** Which count figures come from, and the doors whose scans it may lack. */
const countSource = ({ number, at, silentDoors }: FrozenCount, zone: Zone, { t, locale }: RegisterWords): string =>
  t("count.frozen", {
    number,
    time: officialClock(at, zone, locale),
    silent: silentDoors.length,
    doors: listed(silentDoors, locale),
  })

/** A count in the host's script: the sentence, and below it in brackets, not to be read out, which count it is. */
export const scriptSentence = (count: FrozenCount, zone: Zone, words: RegisterWords): string =>
  `${chairSentence(count.figures, words.t)}\n${words.t("count.aside", { text: countSource(count, zone, words) })}`

/** What a count lacks: scans made before it, which their doors sent afterwards. Whoever was counted as there is not named. */
function sentLaterText(
  { at, figures }: FrozenCount,
  later: readonly LogEntry[],
  names: ReadonlyMap<string, string>,
  { t, locale }: RegisterWords,
): string[] {
  const away = new Set([...figures.missing, ...figures.excused])
  const arrivals = [...replay(later).values()]
    .flatMap(({ arrived }) => arrived ?? [])
    .filter((entry) => entry.door !== "" && entry.at <= at.getTime() && away.has(entry.participationId))
  if (arrivals.length === 0) return []
  const doors = listed([...new Set(arrivals.map(({ door }) => door))], locale)
  const people = listed(
    arrivals.map(({ participationId }) => names.get(participationId) ?? ""),
    locale,
  )
  return [t("count.sentLater", { doors, count: arrivals.length, people })]
}

/**
 * 出席情况报告单. `names`: by participation id, from the version that was counted. `later`: the entries that
 * arrived after the count.
 */
export function headCountPaper(
  roll: Roll,
  frozen: FrozenCount,
  names: ReadonlyMap<string, string>,
  later: readonly LogEntry[],
  words: RegisterWords,
): ReportPaper {
  const { t, locale } = words
  const { figures } = frozen
  const { quorum } = figures
  const facts: [string, string][] = [
    [t("paper.countedAt"), officialDateAndClock(frozen.at, roll.zone, locale)],
    [t("paper.countedBy"), frozen.byName],
  ]
  if (quorum)
    facts.push([
      t("quorum.title"),
      t("quorum.basis", {
        needed: neededFor(quorum.share, figures.tally.due),
        share: t(`share.${quorum.share}`),
        source: quorum.source,
      }),
    ])
  for (const where of ["excused", "missing", "out"] as const)
    if (figures[where].length > 0)
      facts.push([
        t(`figure.${where}`),
        listed(
          figures[where].map((id) => names.get(id) ?? ""),
          locale,
        ),
      ])
  const unlisted = figures.tally.missing - figures.missing.length
  const remarks = [
    ...sentLaterText(frozen, later, names, words),
    ...(unlisted > 0 ? [t("count.unlisted", { count: unlisted })] : []),
  ]
  return {
    title: t("paper.count", { number: frozen.number }),
    subtitle: rollSubtitle(roll, locale),
    blocks: [
      { kind: "aloud", text: chairSentence(figures, t) },
      ...[countSource(frozen, roll.zone, words), ...remarks].map((text) => ({ kind: "text" as const, text })),
      { kind: "facts", rows: facts },
      groupTable(roll, figures, words),
      { kind: "signatures", labels: [t("paper.signCounter"), reportSigner(roll, t)] },
    ],
  }
}

/** Leave with its reason and approver, whom somebody stands for, and the notes of their entries. */
export const bookRemark = ({ person, moves, receipt, notes }: BookLine, { t, common }: RegisterWords): string =>
  [
    person.away && receipt.approval
      ? t("book.leave", { reason: receipt.reason || t("book.leaveOnly"), ...receipt.approval })
      : "",
    !moves.arrived && isUndecided(receipt) ? t(`receipt.${receipt.standing}`) : "",
    person.standsFor ? common("standsFor", { name: person.standsFor }) : "",
    ...notes,
  ]
    .filter(Boolean)
    .join(" · ")

/** Papers are passed around, and the reason for leave may be an illness. */
const printedRemark = (line: BookLine, words: RegisterWords): string =>
  bookRemark({ ...line, receipt: { ...line.receipt, reason: "" } }, words)

/** 签到统计单: the figures, and everybody with time and way. */
export function statisticsPaper(roll: Roll, lines: readonly BookLine[], words: RegisterWords): ReportPaper {
  const { t, common, locale } = words
  const figures = headFigures(roll, lines, "opening")
  const place = ({ person }: BookLine): number =>
    person.group === "" ? roll.groups.length : roll.groups.indexOf(person.group)
  const rows = [...lines]
    .sort((a, b) => place(a) - place(b))
    .map((line) => {
      const { person, moves } = line
      const way = moves.arrived ? t(`way.${moves.arrived.way}`) : ""
      const group = groupText(roll, person, common)
      return [
        person.name,
        group,
        rollSeatText(person, common),
        standingText(line, common),
        entryTime(moves.arrived, roll.zone, locale),
        way,
        printedRemark(line, words),
      ]
    })
  const columns = [
    ["name", 8],
    ["group", 8],
    ["seat", 8],
    ["standing", 7],
    ["time", 4],
    ["way", 6],
    ["remark", 10],
  ] as const
  return {
    title: t("paper.statistics"),
    subtitle: rollSubtitle(roll, locale),
    blocks: [
      { kind: "text", text: chairSentence(figures, t) },
      groupTable(roll, figures, words),
      reportTable(
        t("paper.people"),
        columns.map(([key, width]) => [t(`column.${key}`, assemblyIn(roll)), width]),
        rows,
      ),
    ],
  }
}

/** 会后核对: those absent without leave, codes that others may have used, and all other differences. */
export function reconciliationTables(roll: Roll, lines: readonly BookLine[], words: RegisterWords): ReportTable[] {
  const { t, common, locale } = words
  const judged = lines.map((line) => ({ line, found: mismatchesOf(line, line.receipt, roll.hall !== null) }))
  const columns = [
    ["name", 7],
    ["group", 8],
    ["standing", 6],
    ["seat", 8],
    ["receipt", 6],
    ["difference", 16],
    ["remark", 14],
  ] as const
  const table = (title: string, keep: (found: readonly string[]) => boolean) =>
    reportTable(
      title,
      columns.map(([key, width]) => [t(`column.${key}`, assemblyIn(roll)), width]),
      judged
        .filter(({ found }) => keep(found))
        .map(({ line, found }) => [
          line.person.name,
          groupText(roll, line.person, common),
          standingText(line, common),
          rollSeatText(line.person, common),
          t(`receipt.${line.receipt.standing}`),
          listed(
            found.map((mismatch) => t(`mismatch.${mismatch}`)),
            locale,
          ),
          printedRemark(line, words),
        ]),
    )
  const ofCodes = (found: readonly string[]): boolean => found.includes("misuse") || found.includes("twice")
  return [
    table(t("reconcile.codes"), ofCodes),
    table(t("reconcile.unexcused"), (found) => found.includes("unexcused")),
    table(t("reconcile.others"), (found) => found.length > 0 && !found.includes("unexcused") && !ofCodes(found)),
  ]
}

/** The line beside that of those who counted. Only a session of the congress has a secretary-general for certain. */
export const reportSigner = ({ assembly, quorum }: Pick<Roll, "assembly" | "quorum">, t: RegisterWords["t"]): string =>
  t(assembly === "congress" && quorum?.body !== "committee" ? "paper.signSecretary" : "paper.signChair")
