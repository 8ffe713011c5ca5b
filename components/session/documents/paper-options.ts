import type { MessageKey, Translator } from "next-intl"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { onPaper, paperSheet } from "@/lib/kernel/paper-size"
import { READING_ORDERS } from "@/lib/seating/rules/release/read-aloud"
import type { PrintSheet } from "@/lib/session/documents/queries/print-sheet"
import { chartSizes } from "@/lib/session/documents/rules/chart/advice"
import {
  CARD_FORMATS,
  CARD_GROUNDS,
  PAPER_SIZES,
  type PaperSize,
  SMALL_CARD_FORMATS,
  TILINGS,
} from "@/lib/session/documents/schema"
import type { SheetFit } from "@/lib/session/documents/schema/dinner"

/** A choice for a document. `name` as in the URL; the first option is the server's default unless `serverDefault` names another, and is shown unless another is `preselected`. */
type PaperOption = {
  name: string
  preselected?: string
  serverDefault?: string
  label: string
  options: readonly { value: string; label: string }[]
}
export type PaperKind = {
  kind: MessageKey<"documents.about">
  options: readonly PaperOption[]
  formats: readonly ("pdf" | "xlsx" | "svg" | "png")[]
}

const SPARES = ["0", "5", "10", "20", "40"]
const PHOTO_ROWS = ["0", "1", "2", "3", "4", "5", "6", "8", "10", "12"]

/** At an ordinary event, a dinner's own papers take the place of these. */
const NOT_AT_DINNERS = ["seat-chart", "name-cards", "read-aloud", "photo"]

const choiceMaker =
  (t: Translator<"documents">) =>
  <Value extends string>(
    name:
      | "size"
      | "tiles"
      | "view"
      | "cards"
      | "ground"
      | "posts"
      | "part"
      | "spares"
      | "order"
      | "reading"
      | "rows"
      | "turn"
      | "marks"
      | "guests"
      | "titles",
    values: readonly Value[],
    label: (value: Value) => string,
  ): PaperOption => ({
    name,
    label: t(`choice.${name}.label`),
    options: values.map((value) => ({ value, label: label(value) })),
  })

/** The documents of one meeting with their choices, in working order. Leaves out those the meeting does not need. */
export function papersOf(sheet: PrintSheet, t: Translator<"documents">): PaperKind[] {
  const choice = choiceMaker(t)
  const { followsCongressRules } = ASSEMBLIES[sheet.assembly]
  const size = (fitsOfficePaper: boolean, sizes: readonly PaperSize[] = ["a3", "a4"]): PaperOption => ({
    ...choice("size", sizes, (value) => paperSheet(value).name),
    ...(fitsOfficePaper && !followsCongressRules ? { preselected: "a4" } : {}),
  })
  const sections: PaperOption[] =
    sheet.sections.length === 0
      ? []
      : [
          {
            name: "section",
            label: t("choice.section.label"),
            options: [
              { value: "", label: t("choice.section.all") },
              ...sheet.sections.map(({ area, name }) => ({ value: area, label: name })),
            ],
          },
        ]
  const parts =
    sheet.onStage > 0 && sheet.onStage < sheet.seated
      ? [choice("part", ["all", "stage", "hall"], (value) => t(`choice.part.${value}`))]
      : []
  const seated: PaperKind[] = [
    {
      kind: "seat-chart",
      options: [
        size(
          sheet.ways[""]?.some((way) => way.size === "a4" && way.sheets === 1 && way.readable) ?? false,
          chartSizes(sheet.assembly),
        ),
        choice("tiles", TILINGS, (value) =>
          value === "1x1" ? t("choice.tiles.one") : t("choice.tiles.many", tilesOf(value)),
        ),
        choice("view", ["hall", "stage"], (value) => t(`choice.view.${value}`)),
        ...sections,
      ],
      formats: ["pdf", "xlsx", "svg", "png"],
    },
    {
      kind: "name-cards",
      options: [
        choice("cards", CARD_FORMATS, (value) => t(`choice.cards.${value}`, onPaper("a4"))),
        choice("ground", CARD_GROUNDS, (value) => t(`choice.ground.${value}`)),
        choice("posts", ["none", "guests", "all", "unit"], (value) => t(`choice.posts.${value}`)),
        ...parts,
        choice("spares", SPARES, (value) => t("choice.spares.count", { count: Number(value) })),
      ],
      formats: ["pdf", "xlsx"],
    },
    {
      kind: "index",
      options: [
        ...(sheet.isAlphabetical
          ? []
          : [choice("order", ["strokes", "pinyin"], (value) => t(`choice.order.${value}`))]),
        size(true),
      ],
      formats: ["pdf", "xlsx"],
    },
    ...(sheet.hasTables ? [{ kind: "table-plan" as const, options: [], formats: ["pdf" as const] }] : []),
    {
      kind: "read-aloud",
      options: [choice("reading", READING_ORDERS, (value) => t(`choice.reading.${value}`))],
      formats: ["pdf"],
    },
  ]
  const signIn: PaperKind = {
    kind: "sign-in",
    options: [choice("turn", ["portrait", "landscape"], (value) => t(`choice.turn.${value}`))],
    formats: ["pdf", "xlsx"],
  }
  const photo: PaperKind = {
    kind: "photo",
    options: [
      choice("rows", PHOTO_ROWS, (value) =>
        value === "0" ? t("choice.rows.auto") : t("choice.rows.count", { count: Number(value) }),
      ),
    ],
    formats: ["pdf"],
  }
  const { expected, isOpen } = sheet.meeting
  return [
    ...(sheet.seated > 0 ? seated : []),
    ...(expected > 0 || isOpen ? [signIn] : []),
    ...(expected > 0 ? [photo] : []),
  ].filter(({ kind }) => followsCongressRules || !(sheet.dinner ? NOT_AT_DINNERS : ["read-aloud"]).includes(kind))
}

/** Points. A poster is preselected in the smallest size whose names can be read from a step away. */
const GOOD_POSTER = 16

/** The papers for the room and the tables of a dinner; none for any other meeting. */
export function dinnerPapersOf(sheet: PrintSheet, offersMarks: boolean, t: Translator<"documents">): PaperKind[] {
  if (!sheet.dinner) return []
  const choice = choiceMaker(t)
  const { fits } = sheet.dinner
  const size = (all: readonly SheetFit[], isGood: (fit: SheetFit) => boolean): PaperOption => ({
    ...choice("size", PAPER_SIZES, (value) => paperSheet(value).name),
    serverDefault: "a3",
    preselected: all.find(isGood)?.size ?? "a1",
  })
  const marks = (label: string): PaperOption[] =>
    offersMarks
      ? [choice("marks", ["none", "meals"], (value) => (value === "none" ? t("choice.marks.none") : label))]
      : []
  const order = choice("order", ["strokes", "pinyin"], (value) => t(`choice.order.${value}`))
  const titles = choice("titles", ["shown", "none"], (value) => t(`choice.titles.${value}`))
  const fewest = Math.min(...fits["floor-plan"].filter(({ readable }) => readable).map(({ sheets }) => sheets))
  return [
    {
      kind: "floor-plan",
      options: [
        size(fits["floor-plan"], ({ readable, sheets }) => readable && sheets === fewest),
        ...marks(t("choice.marks.all")),
      ],
      formats: ["pdf", "png"],
    },
    {
      kind: "poster",
      options: [
        size(fits.poster, ({ points }) => points >= GOOD_POSTER),
        ...(sheet.isAlphabetical ? [] : [order]),
        titles,
      ],
      formats: ["pdf"],
    },
    {
      kind: "table-cards",
      options: [choice("guests", ["listed", "none"], (value) => t(`choice.guests.${value}`)), titles],
      formats: ["pdf"],
    },
    {
      kind: "name-cards",
      options: [
        {
          ...choice("cards", SMALL_CARD_FORMATS, (value) => t(`choice.cards.${value}`)),
          serverDefault: CARD_FORMATS[0],
        },
        ...marks(t("choice.marks.meals")).map((option) => ({ ...option, preselected: "meals" })),
        titles,
        choice("spares", SPARES, (value) => t("choice.spares.count", { count: Number(value) })),
      ],
      formats: ["pdf"],
    },
  ]
}

const tilesOf = (value: string): { columns: number; rows: number } => {
  const [columns = 1, rows = 1] = value.split("x").map(Number)
  return { columns, rows }
}
