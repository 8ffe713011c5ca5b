import { onPaper, paperSheet } from "@/lib/kernel/paper-size"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { DocumentInput } from "../schema"
import { type Paper, sourceWords } from "./paper"

/**
 * The choices that make another document of a kind, as words: "台上看", "A4", "红底黑字". Those of the paper come last.
 * `section`: the name of the section on a chart.
 */
export function variantWords({ t }: Pick<Paper, "t">, input: DocumentInput, section = ""): string[] {
  const { kind, format, size, tiles, view, cards, ground, posts, part, only, reading, turn } = input
  const paper = paperSheet(size).name
  const [columns = 1, rows = 1] = tiles.split("x").map(Number)
  if (kind === "schedule-picture") return input.day ? [input.day] : []
  const marks = input.marks === "none" ? "" : t("dinner.withMarks")
  if (kind === "floor-plan") return [view === "stage" ? t("choice.view.stage") : "", marks, paper].filter(Boolean)
  if (kind === "seat-chart")
    return [
      input.section === "stage" ? t("choice.part.stage") : section,
      view === "stage" ? t("choice.view.stage") : "",
      format === "pdf" && tiles !== "1x1" ? t("choice.tiles.many", { columns, rows }) : "",
      paper,
    ].filter(Boolean)
  if (kind === "name-cards")
    return [
      only === "changed" ? t("choice.only.changed") : "",
      part === "all" ? "" : t(`choice.part.${part}`),
      posts === "none" ? "" : t(`choice.posts.${posts}`),
      marks,
      ground === "white" ? "" : t(`choice.ground.${ground}`),
      format === "pdf" ? t(`choice.cards.${cards}`, onPaper("a4")) : "",
    ].filter(Boolean)
  // Photos are A3, everything else A4; a spreadsheet has the paper of its printer.
  if (format === "xlsx") return []
  if (kind === "index" || kind === "poster") return [paper]
  if (kind === "photo") return [paperSheet("a3").name]
  return [
    ["programme-grid", "room-signs", "session-lists"].includes(kind) ? (input.day ?? "") : "",
    kind === "table-cards" && input.guests === "none" ? t("choice.guests.none") : "",
    (kind === "slips" || kind === "table-cards") && only === "changed" ? t("choice.only.changed") : "",
    kind === "read-aloud" ? t(`choice.reading.${reading}`) : "",
    kind === "sign-in" && turn === "landscape" ? t("choice.turn.landscape") : "",
    paperSheet("a4").name,
  ].filter(Boolean)
}

/** "第一次全体会议座次图 台上看 A3 第3版.pdf": what it is, which variant, on which paper, from which version. */
export const fileNameOf = (paper: Paper, input: DocumentInput, title: string): string =>
  `${[title, ...variantWords(paper, input, sectionName(paper, input)), paper.small ? "" : sourceWords(paper) || paper.t("draft")].filter(Boolean).join(" ")}.${input.format}`

function sectionName({ plan }: Paper, { meeting, section }: DocumentInput): string {
  if (section === "") return ""
  const hall = hallOfChart(
    plan,
    plan.seating.find((seating) => seating.meetingId === meeting),
  )
  return hall?.description.sections[Number(section)]?.name ?? ""
}
