import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { fullDayLabel, stampOf, timeOf } from "@/lib/kernel/zoned"
import type { ReportBlock, ReportPaper, ReportTable } from "@/lib/session/documents/schema/report"
import type { Intake } from "../schema/intake"
import { ITEM_KINDS, type Item, type MotionCount, STANDING_STATES } from "../schema/item"
import { fallsShort, isPastDeadline, leadOf, signedBy } from "./signers"
import { shownParts } from "./text"
import {
  authorWords,
  countWords,
  numberWords,
  partWords,
  signerWords,
  titleWords,
  unitWords,
  type Words,
} from "./words"

export type PaperWords = Words & { readonly zone: string; readonly now: Date }
type Column =
  | "number"
  | "title"
  | "author"
  | "delegation"
  | "subject"
  | "units"
  | "remark"
  | "count"
  | "proposal"
  | "reason"
  | "items"

const isAccepted = ({ state }: Item): boolean => state === "accepted" || state === "handedOver"

const table = (
  { t }: Words,
  title: string,
  widths: readonly (readonly [Column, number])[],
  rows: ReportTable["rows"],
): ReportTable => ({
  kind: "table",
  title,
  columns: widths.map(([column, width]) => ({ header: t(`columns.${column}`), width })),
  rows,
})

function remarkOf(item: Item, all: readonly Item[], { t, locale }: Words): string {
  const main = all.find(({ id }) => id === item.mergedIntoId)
  const remarks = [
    main ? t("mergedInto", { number: main.number }) : "",
    item.wasMotion ? t("wasMotion") : "",
    item.state === "accepted" && item.units.length > 0 ? t("planned") : "",
  ]
  return listed(remarks.filter(Boolean), locale)
}

/** 目录: the accepted items of an intake by number, with their units. */
export function cataloguePaper(intake: Intake, items: readonly Item[], words: PaperWords): ReportPaper {
  const { t } = words
  const accepted = items.filter(isAccepted)
  const widths = [
    ["number", 6],
    ["title", 34],
    ["author", 12],
    ["delegation", 13],
    ["subject", 9],
    ["units", 24],
    ["remark", 10],
  ] as const
  const blocks = ITEM_KINDS.toReversed().flatMap((kind) => {
    const rows = accepted
      .filter((item) => item.kind === kind)
      .map((item) => [
        item.number,
        item.text.title,
        authorWords(item, words),
        leadOf(item)?.delegation ?? "",
        item.subject,
        unitWords(item, words),
        remarkOf(item, accepted, words),
      ])
    return rows.length > 0 ? [table(words, t(`paper.tables.${kind}`, { count: rows.length }), widths, rows)] : []
  })
  return { title: t("paper.catalogue"), subtitle: intake.title, landscape: true, blocks }
}

function motionBlocks(
  intake: Intake,
  items: readonly Item[],
  counts: ReadonlyMap<string, MotionCount>,
  words: PaperWords,
) {
  const { t, zone, locale, now } = words
  const isSound = ({ id }: Item): boolean => {
    const count = counts.get(id)
    return !count || !fallsShort(count)
  }
  const motions = items.filter(({ kind }) => kind === "motion")
  const sound = motions.filter((item) => isAccepted(item) && isSound(item))
  const undecided = motions.filter((item) => !sound.includes(item))
  const turned = items.filter(({ wasMotion }) => wasMotion)
  const until = intake.motionDeadline && isPastDeadline(intake, now) ? intake.motionDeadline : now
  const figures = {
    time: `${fullDayLabel(until, zone, locale)} ${timeOf(until, zone)}`,
    all: motions.length + turned.length,
    needed: intake.signersNeeded,
    sound: sound.length,
    turned: turned.length,
    undecided: undecided.length,
  }
  const head = (item: Item): string[] => [item.number, item.text.title, authorWords(item, words)]
  const countOf = ({ id }: Item): string => {
    const count = counts.get(id)
    return count ? countWords(count, words) : ""
  }
  const first = [
    ["number", 6],
    ["title", 30],
    ["author", 12],
  ] as const
  const tables = [
    table(
      words,
      t("paper.sound"),
      [...first, ["proposal", 26]],
      sound.map((item) => [...head(item), t(`proposals.${item.proposal || "none"}`)]),
    ),
    table(
      words,
      t("paper.turned"),
      [...first, ["reason", 26]],
      turned.map((item) => [...head(item), item.reason || t("paper.byAuthor")]),
    ),
    table(
      words,
      t("paper.undecided"),
      [...first, ["count", 26]],
      undecided.map((item) => [...head(item), countOf(item)]),
    ),
  ]
  const text = t(figures.all === 0 ? "paper.noMotions" : "paper.motions", figures)
  const blocks: ReportBlock[] = [{ kind: "text", text }, ...tables.filter(({ rows }) => rows.length > 0)]
  return { blocks, isFinal: undecided.length === 0 && sound.every(({ proposal }) => proposal !== "") }
}

/** The committee's report to the presidium. It is marked as a draft while the deadline is ahead or anything is undecided. */
export function reportPaper(
  intake: Intake,
  all: readonly Item[],
  counts: ReadonlyMap<string, MotionCount>,
  words: PaperWords,
): ReportPaper {
  const { t, now } = words
  const items = all.filter(({ state }) => STANDING_STATES.includes(state))
  const motions = motionBlocks(intake, items, counts, words)
  const suggestions = items.filter(({ kind }) => kind === "suggestion")
  const accepted = suggestions.filter(isAccepted)
  const bySubject = [...groupedBy(accepted, ({ subject }) => subject || t("noSubject"))]
    .map(([subject, some]): [string, number] => [subject, some.length])
    .sort(([, a], [, b]) => b - a)
  const figures = {
    all: suggestions.length,
    turned: suggestions.filter(({ wasMotion }) => wasMotion).length,
    accepted: accepted.length,
    unchecked: suggestions.length - accepted.length,
  }
  const isFinal = motions.isFinal && figures.unchecked === 0 && (!intake.motionDeadline || isPastDeadline(intake, now))
  return {
    title: t("paper.reportTitle"),
    subtitle: intake.title,
    mark: isFinal ? "" : t("states.draft"),
    blocks: [
      { kind: "text", text: t("paper.presidium") },
      ...motions.blocks,
      { kind: "text", text: t("paper.suggestions", figures) },
      ...(bySubject.length > 0
        ? [
            table(
              words,
              t("paper.bySubject"),
              [
                ["subject", 30],
                ["items", 10],
              ],
              bySubject,
            ),
          ]
        : []),
      { kind: "text", text: t("paper.closing") },
      { kind: "signatures", labels: [t("paper.committee"), t("paper.day")] },
    ],
  }
}

function sheetBlocks(item: Item, words: PaperWords): ReportBlock[] {
  const { t, zone } = words
  const lead = leadOf(item)
  const facts: [string, string][] = [
    [t("columns.number"), item.number && numberWords(item, words)],
    [t("fields.lead"), [lead?.name, lead?.delegation].filter(Boolean).join(" ")],
    [t("fields.delegation"), item.delegation],
    [t("fields.contact"), item.contact],
    [t("fields.handedInAt"), item.handedInAt ? stampOf(item.handedInAt, zone) : ""],
    [t("columns.subject"), item.subject],
    [t("columns.units"), item.state === "handedOver" ? unitWords(item, words) : ""],
  ]
  const parts = shownParts(item.kind, item.text)
    .filter((part) => item.text[part] !== "")
    .flatMap((part): ReportBlock[] => [
      { kind: "heading", text: partWords(item.kind, part, words) },
      ...item.text[part].split(/\n+/).map((text): ReportBlock => ({ kind: "text", text })),
    ])
  const signers = signedBy(item).map((signer) => [
    signer.name,
    signer.delegation,
    signerWords(signer, words),
    signer.answeredAt && signer.answer === "signed" && !signer.onPaper ? stampOf(signer.answeredAt, zone) : "",
  ])
  const columns = (["name", "delegation", "signature", "signedAt"] as const).map((column) => ({
    header: t(`columns.${column}`),
    width: column === "name" ? 10 : 16,
  }))
  return [
    { kind: "facts", rows: facts.filter(([, value]) => value !== "") },
    ...parts,
    { kind: "table", title: t("paper.signers", { version: item.version }), columns, rows: signers },
  ]
}

/** 建议纸: each item whole, on pages of its own. */
export function sheetsPaper(intake: Intake, items: readonly Item[], words: PaperWords): ReportPaper {
  const { t } = words
  const [only] = items.length === 1 ? items : []
  const isVoid = only && !STANDING_STATES.includes(only.state)
  return {
    title: t(`paper.sheet.${only?.kind ?? "all"}`),
    subtitle: intake.title,
    mark: isVoid ? t(`states.${only.state}`) : "",
    blocks: items.flatMap((item, at): ReportBlock[] => [
      { kind: at === 0 ? "heading" : "page", text: titleWords(item, words) },
      ...sheetBlocks(item, words),
    ]),
  }
}
