import type { MessageKey, Translator } from "next-intl"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { onPaper, paperSheet } from "@/lib/kernel/paper-size"
import { READING_ORDERS } from "@/lib/seating/rules/release/read-aloud"
import type { PrintSheet } from "@/lib/session/documents/queries/print-sheet"
import { CARD_FORMATS, CARD_GROUNDS, TILINGS } from "@/lib/session/documents/schema"

/** A choice for a document. `name` as in the URL; the first option is the server's default, and is shown unless another is `preselected`. */
type PaperOption = {
  name: string
  preselected?: string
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

/** The documents of one meeting with their choices, in working order. Leaves out those the meeting does not need. */
export function papersOf(sheet: PrintSheet, t: Translator<"documents">): PaperKind[] {
  const choice = <Value extends string>(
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
      | "turn",
    values: readonly Value[],
    label: (value: Value) => string,
  ): PaperOption => ({
    name,
    label: t(`choice.${name}.label`),
    options: values.map((value) => ({ value, label: label(value) })),
  })
  const { followsCongressRules } = ASSEMBLIES[sheet.assembly]
  const size = (fitsOfficePaper: boolean): PaperOption => ({
    ...choice("size", ["a3", "a4"], (value) => paperSheet(value).name),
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
        size(sheet.ways[""]?.some((way) => way.size === "a4" && way.sheets === 1 && way.readable) ?? false),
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
  ].filter(({ kind }) => followsCongressRules || kind !== "read-aloud")
}

const tilesOf = (value: string): { columns: number; rows: number } => {
  const [columns = 1, rows = 1] = value.split("x").map(Number)
  return { columns, rows }
}
