import type { Assembly } from "@/lib/core/events/rules/assembly"
import { spacedName } from "@/lib/core/names/rules/normalise"
import { usesLetterPaper } from "@/lib/kernel/paper-size"
import type { CARD_FORMATS, DocumentInput } from "../../schema"
import type { CardFact, CardSheet, NameCard, NameCardsDocument } from "../../schema/cards"
import { ems, fitCard, POINTS_PER_MM } from "../fit"
import { assemblyOn, headOf, meetingOf, type Paper } from "../paper"
import { cardFacts } from "./facts"

type CardFormat = (typeof CARD_FORMATS)[number]

/**
 * The usual sizes: A4 folded in the middle; 210 × 140 and 200 × 100 folded and cut; A4 cut into three with both sides
 * printed.
 */
const SHEETS: Record<CardFormat, CardSheet> = {
  "a4-fold": { width: 210, height: 148.5, left: 0, top: 0, fold: true, perPage: 1 },
  "210x140": { width: 210, height: 140, left: 0, top: 0, fold: true, perPage: 1 },
  "200x100": { width: 200, height: 100, left: 5, top: 20, fold: true, perPage: 1 },
  "a4-thirds": { width: 210, height: 99, left: 0, top: 0, fold: false, perPage: 3 },
}

/** Two faces of 140 mm are 0.6 mm longer than Letter. */
const LETTER_SHEETS: typeof SHEETS = {
  "a4-fold": { ...SHEETS["a4-fold"], width: 215.9, height: 139.7 },
  "210x140": { ...SHEETS["210x140"], height: 139.7 },
  "200x100": { ...SHEETS["200x100"], left: 8 },
  "a4-thirds": { ...SHEETS["a4-thirds"], width: 215.9, height: 93.1 },
}

/** 白底, 粉纸, 红底黑字. The text has a contrast above 4.5 to 1 on each. */
export const GROUNDS: Record<DocumentInput["ground"], NameCardsDocument["ground"]> = {
  white: { fill: "#ffffff", ink: "#1c1b19", soft: "#5b564d" },
  pink: { fill: "#f9d3d6", ink: "#1c1b19", soft: "#4d463f" },
  red: { fill: "#ee4a3d", ink: "#000000", soft: "#000000" },
}

const MARGIN = 14

export function nameCard(
  fact: Omit<CardFact, "id" | "seatId">,
  sheet: Pick<CardSheet, "width" | "height">,
  assembly?: Assembly,
): NameCard {
  const width = sheet.width - 2 * MARGIN
  // The name takes two fifths of the height, a little less with a post below it.
  const height = sheet.height * (fact.post === "" ? 0.404 : 0.36)
  const name = fitCard(spacedName(fact.name), { width, height }, assembly)
  return { ...name, ...postOf(fact.post, width, sheet.height * 0.085), edge: `${fact.seat} · ${fact.group}` }
}

/** Below this share of the full height, a post is set in two lines. */
const LOW_POST = 0.6

/** Unit and post in one line; a long one in two, broken at a space or a mark if there is one near the middle. */
function postOf(post: string, width: number, height: number): Pick<NameCard, "post" | "postSize"> {
  if (post === "") return { post: [], postSize: 0 }
  const sized = (lines: string[]) => {
    const widest = Math.max(...lines.map((line) => ems(line, "serif")))
    const points = Math.min(height / (lines.length === 1 ? 1 : 1.3), width / widest) * POINTS_PER_MM
    return { post: lines, postSize: Math.floor(points * 10) / 10 }
  }
  const oneLine = sized([post])
  if (oneLine.postSize >= height * LOW_POST * POINTS_PER_MM) return oneLine
  const characters = [...post]
  const breaks = characters.flatMap((_, at) => {
    const before = characters[at - 1] ?? ""
    const after = characters[at] ?? ""
    if (
      at === 0 ||
      /[、，。；）)·]/u.test(after) ||
      /[（(]/u.test(before) ||
      /[\w.\p{Script=Latin}]{2}/u.test(before + after)
    )
      return []
    const uneven = Math.abs(at - characters.length / 2) / characters.length
    return [{ at, cost: uneven + (/[ 、，；）]/u.test(before) || after === " " ? 0 : 0.2) }]
  })
  const best = breaks.reduce((least, candidate) => (candidate.cost < least.cost ? candidate : least), {
    at: characters.length,
    cost: 2,
  })
  if (best.at === characters.length) return oneLine
  const twoLines = sized([characters.slice(0, best.at).join("").trim(), characters.slice(best.at).join("").trim()])
  return twoLines.postSize > oneLine.postSize ? twoLines : oneLine
}

/**
 * 桌牌 of one meeting in walking order, each with its seat on the back edge. `facts`: print only these
 * cards; undefined = all. Then the requested number of blank cards. Null without seats.
 */
export function nameCardsDocument(
  paper: Paper,
  meetingId: string,
  input: Pick<DocumentInput, "part" | "posts" | "ground" | "spares"> & { cards: CardFormat },
  facts: readonly CardFact[] | null = cardFacts(paper, meetingId, input),
): NameCardsDocument | null {
  const meeting = meetingOf(paper, meetingId)
  if (!meeting || !facts) return null
  const { t } = paper
  const sheet = (usesLetterPaper() ? LETTER_SHEETS : SHEETS)[input.cards]
  const blank = (_: unknown, index: number): NameCard => ({
    lines: [],
    size: 1,
    scale: 1,
    post: [],
    postSize: 0,
    edge: t("cards.spare", { number: index + 1 }),
  })
  return {
    head: headOf(paper, t("title.nameCards", { meeting: meeting.title, ...assemblyOn(paper) }), ""),
    sheet,
    ground: GROUNDS[input.ground],
    cards: [
      ...facts.map((fact) => nameCard(fact, sheet, paper.assembly)),
      ...Array.from({ length: input.spares }, blank),
    ],
    hint: t(`cards.hint.${input.cards}`),
  }
}

/** Cards that are rendered at once; each takes 115 KB until its file is written. A whole number of sheets in every format. */
const CARDS_AT_ONCE = 300

/** The document in pieces whose pages are numbered through. */
export const cardPieces = (document: NameCardsDocument): NameCardsDocument[] =>
  Array.from({ length: Math.ceil(document.cards.length / CARDS_AT_ONCE) }, (_, at) => {
    const before = at * CARDS_AT_ONCE
    const cards = document.cards.slice(before, before + CARDS_AT_ONCE)
    return { ...document, cards, piece: { before, total: document.cards.length } }
  })
