import { listed, phrases } from "@/lib/kernel/listed"
import { officialDay } from "@/lib/kernel/official/dates"
import { paragraphsOf, withFullStop } from "@/lib/kernel/official/text"
import { titleLines } from "@/lib/kernel/official/title"
import { type LetterPaper, paperFormat } from "@/lib/session/letters/schema/paper"
import { byUrgency, closedOf, figuresOf, judgedOf, type Ledger, percentText, rateText } from "../rules/figures"
import type { Lamp } from "../rules/lamp"
import { dayText, dueText, firstDueText, lampText, numberText, sourceText, type Wording } from "../rules/words"
import type { Item, ShownStep } from "../schema/item"
import { NO_DEADLINE } from "../schema/item"
import type { Circular } from "../schema/views"
import { unitsTable } from "./lists"

type Body = LetterPaper["body"]
type Parts = Pick<LetterPaper, "number" | "signedBy" | "addressees" | "body"> &
  Partial<Pick<LetterPaper, "tables" | "contact" | "copiesTo">> & { readonly title: string; readonly day: string }

/** The ledger sets the parts of a source apart with spaces, which a Chinese sentence does not have. */
const withoutSpaces = (text: string): string => text.replace(/(?<=\p{sc=Han}) (?=\p{sc=Han})/gu, "")
/** The title of a decision is a whole sentence, which loses its full stop within another. */
const titleWithin = ({ title }: Item): string => title.replace(/。$/, "")

/** The parts that have a text, under numbered headings. */
const sections = (parts: readonly (readonly [heading: string, text: string])[], { t }: Wording): Body =>
  parts
    .filter(([, text]) => text !== "")
    .flatMap(([heading, text], at) => [
      { level: 1, text: t("paper.section", { number: String(at + 1), heading }) },
      ...paragraphsOf(text),
    ])

const letterOf = (issuer: string, { title, day, ...parts }: Parts): LetterPaper =>
  paperFormat.open({
    tables: [],
    ...parts,
    format: "letter",
    issuer,
    title: titleLines(title),
    date: officialDay(day),
    files: [],
  })

/** An instruction is that of a 同志, unless the name already ends in a title. */
const basisOf = (item: Item, { t }: Wording): string =>
  item.sourceKind === "instruction" && item.asker && !item.sourceText
    ? t("paper.instructionOf", { name: item.asker, titled: String(/(同志|主任|书记|领导|长)$/.test(item.asker)) })
    : sourceText(item, t)

/** 督办通知单. Its deadline is the present one, with the first beside it. */
export function noticeLetter(item: Item, issuer: string, words: Wording): LetterPaper {
  const { t, locale } = words
  const helpers = item.helpers.map(({ name, due }) =>
    due ? t("paper.helperDue", { name, day: officialDay(due) }) : name,
  )
  const doers = [
    t("paper.unit", { name: item.unit }),
    item.owner && t("paper.owner", { name: item.owner }),
    helpers.length > 0 && t("paper.helpers", { names: listed(helpers, locale) }),
  ]
  const dates = [
    item.due === NO_DEADLINE
      ? t("paper.standing")
      : item.firstDue === item.due
        ? t("paper.due", { day: officialDay(item.due) })
        : t("paper.dueMoved", { day: officialDay(item.due), first: officialDay(item.firstDue) }),
    ...item.checkPoints.map(({ day, text }) =>
      t("paper.checkPoint", { day: officialDay(day), text: text || t("paper.progress") }),
    ),
  ]
  const parts = [
    [t("fields.title"), withFullStop(item.title)],
    [t("fields.demand"), withFullStop(item.demand)],
    [t("paper.doers"), doers.filter(Boolean).join("\n")],
    [t("paper.dates"), dates.join("\n")],
    [t("paper.feedback"), t("paper.feedbackText")],
  ] as const
  return letterOf(issuer, {
    title: t("paper.notice"),
    number: numberText(item, t),
    signedBy: item.supervisor,
    day: item.assignedOn,
    addressees: item.unit,
    contact: t("paper.contact", { name: item.supervisor }),
    copiesTo: listed(
      item.helpers.filter(({ unitId }) => unitId).map(({ name }) => name),
      locale,
    ),
    body: [
      ...paragraphsOf(t("paper.noticeOpening", { source: withoutSpaces(basisOf(item, words)) })),
      ...sections(parts, words),
    ],
  })
}

type Slip = { readonly step: ShownStep; readonly count: number; readonly lamp: Lamp | null }

/** 催办通知, from the item as it stood when the slip was sent. */
export function slipLetter(item: Item, { step, count, lamp }: Slip, issuer: string, words: Wording): LetterPaper {
  const { t } = words
  const number = numberText(item, t)
  const text = [
    t("paper.slipOpening", {
      title: titleWithin(item),
      number,
      handedOn: officialDay(item.handedOn),
      due: dueText(item.due, t, officialDay),
    }) +
      (lamp
        ? t("paper.slipLamp", {
            day: officialDay(step.day),
            why: lampText(lamp, t),
            colour: t(`colours.${lamp.colour}`),
          })
        : ""),
    withFullStop(step.text),
    t("paper.slipDemand"),
  ]
  return letterOf(issuer, {
    title: t("paper.slip"),
    number: t("paper.slipNumber", { number, count }),
    signedBy: step.byName,
    day: step.day,
    addressees: step.unit,
    contact: t("paper.contact", { name: item.supervisor }),
    body: paragraphsOf(text.join("\n")),
  })
}

/** So many items that lag are named in the text. The annex has all. */
const NAMED = 10

const laggards = ({ day, lines }: Ledger) =>
  byUrgency(
    lines.filter(({ lamp }) => lamp !== null && lamp.colour !== "blue"),
    day,
  )

/** The text of a circular: the words that people wrote, around the figures of the ledger of its day. */
export function circularBody(circular: Circular, ledger: Ledger, words: Wording): Body {
  const { t } = words
  const figures = figuresOf(ledger)
  const closed = closedOf(figures)
  const total = closed + figures.open
  const inMonth = (day: string | null): boolean => day?.startsWith(circular.month) ?? false
  const lagging = laggards(ledger)
  const overall = [
    t("circular.total", {
      ...figures,
      day: officialDay(ledger.day, words.locale),
      total,
      carried: ledger.lines.filter(({ handedOn, state }) => state !== "withdrawn" && handedOn < ledger.day.slice(0, 4))
        .length,
      closed,
      closedShare: percentText(closed, total),
      openShare: percentText(figures.open, total),
    }),
    t("circular.month", {
      opened: ledger.lines.filter(({ handedOn }) => inMonth(handedOn)).length,
      closed: ledger.lines.filter(({ state, endedOn }) => state === "closed" && inMonth(endedOn)).length,
    }) + (lagging.length === 0 ? t("circular.noLaggard") : ""),
    judgedOf(figures) > 0 ? t("circular.rate", { ...figures, judged: judgedOf(figures), rate: rateText(figures) }) : "",
  ]
  const named = lagging.slice(0, NAMED).map((line, at) =>
    t("circular.laggard", {
      position: at + 1,
      title: titleWithin(line),
      number: numberText(line, t),
      unit: line.unit,
      day: dayText(line.due, { ...words, onPaper: true }),
      why: line.lamp ? lampText(line.lamp, t) : "",
    }),
  )
  const behind = lagging.length === 0 ? [] : [t("circular.lagging", { ...figures, count: lagging.length }), ...named]
  if (lagging.length > NAMED) behind.push(t("circular.more", { count: lagging.length - NAMED }))
  const parts = [
    [
      t("circular.overall"),
      total === 0 ? t("circular.empty", { day: officialDay(ledger.day, words.locale) }) : overall.join("\n"),
    ],
    [t("circular.behind"), behind.join("\n")],
    [t("circular.remarks"), circular.remarks],
    [t("circular.demands"), circular.demands],
  ] as const
  const own = circular.selfApproved ? t("circular.ownSigner", { name: circular.issuedBy }) : ""
  return [
    ...paragraphsOf(circular.opening),
    ...sections(parts, words),
    ...paragraphsOf(t("circular.ending")),
    ...paragraphsOf(own),
  ]
}

/** 督查通报. `day`: the day on which it goes out. */
export function circularLetter(
  { circular, ledger }: { circular: Circular; ledger: Ledger },
  { issuer, day }: { issuer: string; day: string },
  words: Wording,
): LetterPaper {
  const { t } = words
  const units = unitsTable(ledger, words)
  const lagging = laggards(ledger)
  const columns = [
    { header: t("columns.number"), width: 19 },
    { header: t("fields.title"), width: 36 },
    { header: t("fields.unit"), width: 20 },
    { header: t("columns.due"), width: 22 },
    { header: t("columns.state"), width: 28 },
  ]
  const rows = lagging.map((line) => [
    numberText(line, t),
    line.title,
    line.unit,
    [dayText(line.due, words), firstDueText(line, words)].filter(Boolean).join("\n"),
    line.lamp ? phrases([t(`colours.${line.lamp.colour}`), lampText(line.lamp, t)], words.locale) : "",
  ])
  const year = circular.month.slice(0, 4)
  return letterOf(issuer, {
    title: circular.title,
    number:
      circular.number === null
        ? t("circular.unnumbered", { year })
        : t("circular.number", { year, number: circular.number }),
    signedBy: circular.issuedBy,
    day,
    addressees: circular.addressee,
    body: circularBody(circular, ledger, words),
    tables: [
      {
        title: units.title,
        landscape: true,
        columns: [...units.columns],
        rows: units.rows.map((row) => row.map(String)),
        foot: t("figures.formula"),
      },
      ...(lagging.length > NAMED ? [{ title: t("circular.behind"), landscape: true, columns, rows, foot: "" }] : []),
    ],
  })
}
